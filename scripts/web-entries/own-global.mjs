/**
 * Stands for `globalThis` in a bundle with Lit. Lit notes its version and its metadata there, and an application's own Lit would
 * warn of a second version. Here these notes stay within the bundle, and all other names are those of the page.
 */
const isOfLit = /^(lit|reactiveElement)[A-Z]/;

const ownGlobal = new Proxy(
  {},
  { get: (own, name) => Reflect.get(name in own || isOfLit.test(String(name)) ? own : window, name) },
);

export { ownGlobal as globalThis };
