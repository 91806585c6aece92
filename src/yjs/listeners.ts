/** Listeners by the name of their event. It takes any name, since editors also listen to events of other providers. */
export class Listeners<Events> {
  readonly #byName: { [E in keyof Events]?: Map<(event: Events[E]) => void, 'on' | 'once'> } = Object.create(null);

  of<E extends keyof Events>(name: E): Map<(event: Events[E]) => void, 'on' | 'once'> {
    const listeners = this.#byName[name] ?? new Map();
    this.#byName[name] = listeners;
    return listeners;
  }

  /** A listener that throws stops no other one. */
  emit<E extends keyof Events>(name: E, event: Events[E]): void {
    const listeners = this.of(name);
    for (const [listener, kind] of [...listeners]) {
      if (kind === 'once') listeners.delete(listener);
      try {
        listener(event);
      } catch (error) {
        console.error(error);
      }
    }
  }
}
