/** Tells where versions are written and stored, so that a test can check its cut. It does not depend on the code that enforces cuts. */
import type { FlowEvent } from '../../api/fault-port.ts';
import type { KeyState } from '../../core/dynamo/version/state.ts';
import { type Dot, dotName } from '../../core/ids.ts';
import type { Input, Ready } from '../../core/ready.ts';
import type { Driver } from '../../runtime/driver.ts';

/** A delete leaves no version, only its dot as the last one of its writer. */
const dotsOf = ({ live, seen }: KeyState): Dot[] =>
  live.length > 0 ? live.map(({ dot }) => dot) : seen.map(([actor, , spans]) => [actor, spans.at(-1) ?? 0]);

export function observeFlow({ traces, cuts }: Driver, tell: (event: FlowEvent) => void): () => void {
  traces.onStep = stepReader(tell);
  cuts.onHeal = (peers) => tell({ kind: 'healed', peers });
  const stop = traces.read(({ kind, key, dots, from }) => {
    if (kind === 'received' && key !== undefined) for (const dot of dots) tell({ kind, key, dot, peer: from });
  });
  return () => {
    stop();
    traces.onStep = undefined;
    cuts.onHeal = undefined;
  };
}

function stepReader(tell: (event: FlowEvent) => void): (input: Input, ready: Ready) => void {
  const puts = new Map<number, { readonly key: string; readonly dot: string }>();
  return (input, { notices, writes, replies }) => {
    if (input.type === 'message') tell({ kind: 'heard', peer: input.from });
    for (const notice of notices) {
      if (notice.kind !== 'named' || notice.isCopy) continue;
      const version = { key: notice.key, dot: dotName(notice.dot) };
      puts.set(notice.request, version);
      tell({ kind: 'wrote', ...version });
    }
    for (const write of writes?.writes ?? []) {
      if (write.kind !== 'key' || write.entry === undefined) continue;
      for (const dot of dotsOf(write.entry)) tell({ kind: 'stored', key: write.key, dot: dotName(dot) });
    }
    for (const { id, reply } of replies) {
      const version = puts.get(id);
      if (version === undefined || reply.kind !== 'put') continue;
      puts.delete(id);
      for (const peer of reply.outcome.acks) tell({ kind: 'stored', ...version, peer });
    }
  };
}
