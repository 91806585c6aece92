/** The sequence of a test's faults and writes, and the names that messages give to its tabs. */
import type { Page } from '@playwright/test';
import { dotName } from '../../core/ids.ts';
import { timelineOf } from '../timeline/timeline.ts';
import { ConcurrentWrites } from './concurrent-writes.ts';
import type { Groups, RingNode } from './groups.ts';
import { mostOwnWrites, type Report } from './page-reports.ts';
import type { RingTab } from './tab.ts';

export class RingLog<T extends RingTab> {
  /** All tabs that were ever open. Messages number them in this order. */
  tabs: T[] = [];
  readonly #writes = new ConcurrentWrites<Page>();
  readonly #entries: { readonly ms: number; readonly action: string; readonly groups: Groups }[] = [];
  /** An action's text is complete only when it has ended. */
  readonly #actions: { readonly ms: number; readonly action: { readonly text: string } }[] = [];
  readonly #ownWrites: ({ readonly ms: number; readonly page: Page } & Extract<Report, { kind: 'own-write' }>)[] = [];
  readonly #startedAt = performance.now();

  get text(): string {
    return this.#entries
      .map(({ ms, action, groups }) => `${(ms / 1000).toFixed(1).padStart(6)} s  ${this.describe(action, groups)}`)
      .join('\n');
  }

  get textOfWrites(): string {
    const devices = [...new Set(this.tabs.map(({ page }) => page.context()))];
    return this.#writes.text((page, id) => {
      const tab = this.nameOf(this.tabs.find((each) => each.page === page) ?? { id });
      const device = 1 + devices.indexOf(page.context());
      return device > 0 ? `${tab} (device ${device})` : tab;
    });
  }

  /** `state`: as for `timelineOf`. */
  timeline(state?: unknown): string {
    const writes = this.#ownWrites.flatMap(({ ms, page, node: id, write, isLast }) => {
      const tab = this.nameOf(this.tabs.find((each) => each.page === page) ?? { id });
      const end = isLast ? [{ ms, text: `the later writes of ${tab} are left out, after ${mostOwnWrites}` }] : [];
      return [{ ms, tab, write }, ...end];
    });
    const happenings = [
      ...this.#entries.map(({ ms, action, groups }) => ({ ms, text: this.describe(action, groups) })),
      ...this.#actions.map(({ ms, action: { text } }) => ({ ms, text })),
      ...writes,
    ].sort((one, other) => one.ms - other.ms);
    // A write that is left out may have merged the versions.
    const isWhole = !this.#ownWrites.some(({ isLast }) => isLast);
    return timelineOf(happenings, (key, dot) => isWhole && this.#writes.has(key, dotName(dot)), state);
  }

  take(page: Page, report: Report): void {
    this.#writes.take(page, report);
    if (report.kind === 'own-write') this.#ownWrites.push({ ...report, ms: this.#now, page });
  }

  addAction(action: { readonly text: string }): void {
    this.#actions.push({ ms: this.#now, action });
  }

  get #now(): number {
    return performance.now() - this.#startedAt;
  }

  add(action: string, ...groups: Groups): void {
    this.#entries.push({ ms: this.#now, action, groups: groups.map((group) => [...group]) });
  }

  /** A step has its title before its arguments are checked, so the groups may be anything. */
  describe(action: string, groups: Groups): string {
    const names = groups.map((group) => [group].flat().map((node) => this.nameOf(Object(node))));
    return `${action} ${names.map((group) => group.join(', ')).join(' | ')}`.trimEnd();
  }

  nameOf(node: RingNode): string {
    const known: readonly RingNode[] = this.tabs;
    const place = known.indexOf(node);
    const number = 1 + (place < 0 ? known.findIndex(({ id }) => id === node.id) : place);
    return number > 0 ? `tab ${number}` : node.id;
  }
}
