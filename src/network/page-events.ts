/** The events of the page that concern its links. A host without a page has none. */

interface PageEvents {
  /** The page closes, or enters the back/forward cache. */
  left(): void;
  /** The browser stops the page's tasks. Only Chromium reports that. */
  frozen(): void;
  /** The page is back from that cache, or is no longer frozen. One return may cause two calls. */
  restored(): void;
  online(): void;
  /** The page may have been frozen until now, or the device has gone from one network to another. */
  woke(): void;
}

/** Calls the events until `signal` aborts. */
export function followPage(signal: AbortSignal, events: PageEvents): void {
  // `capture` also catches the events of the document. Some versions of workerd refuse it.
  const capture = globalThis.document !== undefined;
  const on = (type: string, listener: (event: Partial<PageTransitionEvent>) => void): void =>
    globalThis.addEventListener?.(type, listener, { signal, capture });
  on('pagehide', events.left);
  on('pageshow', ({ persisted }) => {
    if (persisted) events.restored();
  });
  on('online', events.online);
  on('visibilitychange', () => {
    if (!globalThis.document?.hidden) events.woke();
  });
  on('freeze', events.frozen);
  on('resume', () => {
    events.woke();
    events.restored();
  });
  // A phone that goes from Wi-Fi to a mobile network stays online. Only Chromium reports that, among its estimates of the speed.
  const { connection }: { connection?: EventTarget & { type?: string } } = Object(globalThis.navigator);
  let type = connection?.type;
  const changed = (): void => {
    if (connection?.type !== type) events.woke();
    type = connection?.type;
  };
  connection?.addEventListener?.('change', changed, { signal });
}
