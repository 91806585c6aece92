/** The figures of this tab. */
import { msg } from '@lit/localize';
import { html } from 'lit';
import type { Latency, NodeView } from '../../src/index.ts';
import { count, milliseconds } from '../words/words.ts';

const latency = ({ count: requests, p99 }: Latency): string => (requests > 0 ? milliseconds(p99) : '–');

export const figures = ({ ring, hints, metrics }: NodeView, keys: number) =>
  html`<dl class="figures" data-testid="figures">
    <div><dt>${msg('Quorum (N / R / W)')}</dt><dd>${ring.n} / ${ring.r} / ${ring.w}</dd></div>
    <div><dt>${msg('Keys here')}</dt><dd>${keys}</dd></div>
    <div><dt>${msg('Hints for absent tabs')}</dt><dd data-testid="hints">${hints.held > 0 ? count(hints.held, 'copy') : msg('none')}</dd></div>
    <div><dt>${msg('Reads, p99')}</dt><dd>${latency(metrics.get)}</dd></div>
    <div><dt>${msg('Saves, p99')}</dt><dd>${latency(metrics.put)}</dd></div>
    <div><dt>${msg('Ring table')}</dt><dd class="mono">${ring.hash.slice(0, 8)}</dd></div>
  </dl>`;
