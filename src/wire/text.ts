/** Whether a text survives UTF-8. With a lone surrogate, sender and receiver would see different keys or histories ([KEY-1]). */
export const isWellFormed = (text: string): boolean => !/\p{Surrogate}/u.test(text);
