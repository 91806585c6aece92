/**
 * Gives an object its methods as members of its own, bound to it. A method that uses private fields then
 * also works apart from the object, and behind a Proxy such as Valtio's. Call it in the constructor.
 */
export function bindMethods(object: object): void {
  for (
    let from = Object.getPrototypeOf(object);
    Object.getPrototypeOf(from) !== null;
    from = Object.getPrototypeOf(from)
  )
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(from)))
      if (typeof value === 'function' && name !== 'constructor' && !Object.hasOwn(object, name))
        Object.defineProperty(object, name, {
          value: value.bind(object),
          configurable: true,
          enumerable: true,
          writable: true,
        });
}
