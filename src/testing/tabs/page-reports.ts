/** Finds the stores of a page, and reports on them to the fixture. Playwright sends the source of each function, so none uses an import. */
import type { NodeId } from '../../api/api.ts';
import type { FaultPort, FlowEvent, SiblingEvent } from '../../api/fault-port.ts';
import { internalsVersion } from '../../store/internals.ts';
import { followWrites, type OwnWrite } from '../timeline/own-writes.ts';

/** `notes`: the entries of sessionStorage by which the tab finds the node again. */
export type Report =
  | ((FlowEvent | SiblingEvent) & { readonly node: NodeId })
  | { readonly kind: 'opened'; readonly node: NodeId; readonly notes: readonly (readonly [string, string])[] }
  | { readonly kind: 'own-write'; readonly node: NodeId; readonly write: OwnWrite; readonly isLast: boolean }
  | { readonly kind: 'kept'; readonly node: NodeId }
  | { readonly kind: 'delayed'; readonly fault: number }
  | { readonly kind: 'service-worker'; readonly isControlled: boolean };

export interface Reporter {
  /** Of the stores that are not closed. */
  readonly ports: Set<FaultPort>;
  /** The reports that are not sent again, as JSON. */
  readonly sent: Set<string>;
  report(report: Report): void;
  opened(node: NodeId): void;
  /** Resolves when the fixture has all reports. */
  flush(): Promise<void>;
}

/** The name of the function by which a page calls the fixture. */
export const binding = '__tabringReport';

/** A store reports no more writes than this, so that a test with many does not slow down. */
export const mostOwnWrites = 500;

/** An expression for the document's one reporter. */
export const reporterScript = `(${reporterOf})('${binding}', ${followWrites}, ${mostOwnWrites}, ${internalsVersion})`;

function reporterOf(binding: string, follow: typeof followWrites, mostWrites: number, version: number): Reporter {
  const key = Symbol.for('tabring.reporter');
  const installed: Reporter | undefined = Reflect.get(globalThis, key);
  if (installed) return installed;

  const waiting: string[] = [];
  const reporter: Reporter = {
    ports: new Set(),
    sent: new Set(),
    report(report) {
      const text = JSON.stringify(report);
      if (reporter.sent.has(text)) return;
      reporter.sent.add(text);
      // The page may be closed or frozen before its next task.
      if (waiting.push(text) === 1) queueMicrotask(() => reporter.flush().catch(() => undefined));
    },
    opened(node) {
      let notes: [string, string][] = [];
      try {
        notes = Object.entries(sessionStorage).filter(([, value]) => value === node);
      } catch {
        // The page may not use storage.
      }
      reporter.report({ kind: 'opened', node, notes });
    },
    flush: async () => Reflect.get(globalThis, binding)(`[${waiting.splice(0)}]`),
  };

  /** The port has no store until that is open. `openStore` then listens to `closed`, just before the page can write. */
  function reportWrites(port: FaultPort): void {
    const { closed } = port;
    let writes = 0;
    closed.addEventListener = (...listening: Parameters<AbortSignal['addEventListener']>) => {
      const store = port.store();
      const isOpen = store && Reflect.deleteProperty(closed, 'addEventListener');
      // A test may also open the previous version of its page, whose internals differ.
      if (isOpen && Object(store)['~internals']?.version === version)
        follow(Object(store), 'stored', (write) => {
          reporter.report({ kind: 'own-write', node: port.self(), write, isLast: ++writes === mostWrites });
          return writes < mostWrites;
        });
      EventTarget.prototype.addEventListener.apply(closed, listening);
    };
  }

  addEventListener('tabring-fault-port', (event) => {
    const port = (event as CustomEvent<FaultPort>).detail;
    reporter.ports.add(port);
    port.closed.addEventListener('abort', () => reporter.ports.delete(port));
    reportWrites(port);
    port.observeSiblings((event) => reporter.report({ ...event, node: port.self() }));
    // Another tab may have had the node since this page last opened it.
    reporter.sent.clear();
    const node = port.self();
    if (node) reporter.opened(node);
  });
  if (globalThis.top === globalThis.self && origin !== 'null') {
    const workers: ServiceWorkerContainer | undefined = navigator.serviceWorker;
    const reportWorker = () => reporter.report({ kind: 'service-worker', isControlled: Boolean(workers?.controller) });
    workers?.addEventListener('controllerchange', reportWorker);
    reportWorker();
  }
  Reflect.set(globalThis, key, reporter);
  return reporter;
}
