/** The option by which a collection says that a put or a delete is one of many, so that they share pages ([PAGE-1]). It is not public. */
export const inBulk = Symbol('in bulk');
