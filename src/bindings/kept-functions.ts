/**
 * React runs an effect again when a function in its dependencies changes. If the effect's edit has waited for its store, that would edit twice.
 * So a component keeps its edit functions when the store opens, although another object then follows that store.
 *
 * The invariant: functions are kept only for the room in which their early calls take effect.
 */
const forwarders = /* @__PURE__ */ new WeakMap<object, unknown>();

/** Records that `opened` has the store for which the calls of `waiting` wait. */
export function keepFunctions<Use extends object>(waiting: Use, opened: Use): void {
  forwarders.set(opened, forwarders.get(waiting));
}

export type Functions = Record<string, (...given: never[]) => unknown>;

/** The forwarder that `use` has kept, or else a new one to its functions. */
export function forwarderOf<F extends Functions>(use: object, functions: F): Forwarder<F> {
  const forwarder = (forwarders.get(use) as Forwarder<F> | undefined) ?? new Forwarder(functions);
  forwarders.set(use, forwarder);
  return forwarder;
}

/** Functions that stay the same, and call those of `target`. */
class Forwarder<F extends Functions> {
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
