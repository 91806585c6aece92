/**
 * React runs an effect again when a function in its dependencies changes. If the effect's edit has waited for its store, that would edit twice.
 * So a component keeps its edit functions when the store opens, although another object then follows that store ([BIND-14]).
 *
 * The invariant: functions are kept only for the room in which their early calls take effect.
 */
const firsts = /* @__PURE__ */ new WeakMap<object, object>();

/** Records that `opened` has the store for which the calls of `waiting` wait. */
export function keepFunctions<Use extends object>(waiting: Use, opened: Use): void {
  firsts.set(opened, waiting);
}

/** The object that the component had when it got its present functions. */
export const firstOf = <Use extends object>(use: Use): Use => (firsts.get(use) as Use | undefined) ?? use;

type Functions = Record<string, (...given: never[]) => unknown>;

/** Functions that stay the same, and call those of `target`. */
export class Forwarder<F extends Functions> {
  readonly functions: F;
  #target: F;

  constructor(target: F) {
    this.#target = target;
    const forwarding = (name: string) => [name, (...given: never[]) => this.#target[name]?.(...given)];
    this.functions = Object.fromEntries(Object.keys(target).map(forwarding));
  }

  pointTo(target: F): void {
    this.#target = target;
  }
}
