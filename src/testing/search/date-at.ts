/** A `Date` whose present time is that of `now`. Playwright sends the source of this function into pages, so it uses no import. */
export function dateAt(original: DateConstructor, now: () => number): DateConstructor {
  return new Proxy(original, {
    construct: (target, given, subclass) => Reflect.construct(target, given.length > 0 ? given : [now()], subclass),
    apply: (target) => String(new target(now())),
    get: (target, name) => (name === 'now' ? now : Reflect.get(target, name)),
  });
}
