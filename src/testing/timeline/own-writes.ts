/** Follows the writes that a store makes, with their contexts. Playwright sends the source of the function into pages, so it uses no import. */
import type { ClientRequest } from '../../core/client-requests.ts';
import type { Seen } from '../../core/dynamo/version/seen.ts';
import type { Dot } from '../../core/ids.ts';
import type { WithInternals } from '../../store/internals.ts';

export interface OwnWrite {
  /** A page may have several rooms open. */
  readonly room: string;
  readonly key: string;
  readonly dot: Dot;
  readonly context: Seen;
  readonly isDelete: boolean;
  /** The value as JSON. Undefined if it is large or binary. */
  readonly json?: string | undefined;
}

/**
 * `tell` runs within a step of the node, and must not throw. It returns false to get no further write. With `stored`, the application's
 * codec is not called: a test may count its calls, or make one fail.
 */
export function followWrites(
  store: WithInternals,
  form: 'decoded' | 'stored',
  tell: (write: OwnWrite) => boolean,
): void {
  const mostValueBytes = 16_384;
  const internals = store['~internals'];
  const port = internals.steps();
  const puts = new Map<number, Extract<ClientRequest, { kind: 'put' }>>();

  function plain(_: string, value: unknown): unknown {
    if (value instanceof Set) return [...value];
    if (value instanceof Map) return Object.fromEntries(value);
    return typeof value === 'bigint' ? String(value) : value;
  }

  function jsonOfText(text: string): string {
    try {
      return JSON.stringify(JSON.parse(text));
    } catch {
      return JSON.stringify(text);
    }
  }

  function jsonOf(key: string, stored: Uint8Array): string | undefined {
    if (stored.length > mostValueBytes) return undefined;
    try {
      const value =
        form === 'decoded' ? port.decode(key, stored) : internals.attachments().snapshots().open(key, stored);
      const text = value instanceof Uint8Array ? new TextDecoder('utf-8', { fatal: true }).decode(value) : value;
      if (typeof text !== 'string') return JSON.stringify(text, plain);
      if (/[^\P{Cc}\s]/u.test(text)) return undefined;
      return form === 'stored' || /^(\{".*\}|\[.*\])$/s.test(text) ? jsonOfText(text) : JSON.stringify(text);
    } catch {
      return undefined;
    }
  }

  const stop = port.read({
    before(input) {
      if (input.type !== 'request') return;
      if (input.request.kind === 'put') puts.set(input.id, input.request);
    },
    after({ notices, replies }) {
      for (const notice of notices) {
        const put = notice.kind === 'named' && !notice.isCopy && puts.get(notice.request);
        const key = put && port.keyOf(put.key);
        if (!put || !key) continue;
        const { context, deleted, value } = put;
        const room = internals.attachments().room().id;
        const json = deleted ? undefined : jsonOf(key, value);
        if (!tell({ room, key, dot: notice.dot, context: context.seen, isDelete: deleted, json })) stop();
      }
      for (const { id } of replies) puts.delete(id);
    },
  });
}
