/** The steps that undo and redo can take back. The invariant: a stack has no empty step, and no edit that has failed. */
import { changedFields } from '../json.ts';
import { collectionLimits as limits } from '../limits.ts';
import type { Change } from './model.ts';

/** The changes of one action of the user, oldest first. */
export type Step = Change[];
export type Direction = 'undo' | 'redo';

export class History {
  readonly #stacks: Record<Direction, Step[]> = { undo: [], redo: [] };
  /** The step of the code that is running. */
  #open: Step | undefined;
  /** The step that the application has begun, and not ended. */
  #begun: { step: Step } | undefined;
  #gestures = 0;
  #typed: { readonly typing: object; readonly step: Step } | undefined;

  /** The number of the step that the application has begun, if there is one. */
  get gesture(): number | undefined {
    return this.#begun && this.#gestures;
  }

  has(direction: Direction): boolean {
    return this.#stacks[direction].length > 0;
  }

  /** The step of an edit that is called now. Edits without an `await` between them share one, and so do edits with the same `typing`. */
  stepFor(typing: object | undefined): Step {
    if (this.#begun !== undefined) return this.#begun.step;
    if (this.#open !== undefined) return this.#open;
    const step = typing && this.#typed?.typing === typing ? this.#typed.step : [];
    this.#typed = typing && { typing, step };
    this.#open = step;
    queueMicrotask(() => {
      this.#open = undefined;
    });
    return step;
  }

  /** All edits share one step until the returned function is called, or until the next `begin`. */
  begin(): () => void {
    const begun = { step: [] };
    this.#begun = begun;
    this.#gestures += 1;
    return () => {
      if (this.#begun !== begun) return;
      this.#begun = undefined;
      this.#open = undefined;
      this.#typed = undefined;
    };
  }

  /** Records an edit of the application. */
  edited(step: Step, change: Change): void {
    const { before, after } = change;
    if (before && after ? changedFields(before, after).length === 0 : before === after) return;
    this.#stacks.redo = [];
    this.add('undo', step, change);
  }

  add(direction: Direction, step: Step, change: Change): void {
    const stack = this.#stacks[direction];
    if (step.push(change) === 1) stack.push(step);
    if (stack.length > limits.undoSteps) stack.shift();
  }

  /** Returns a change whose inverse has failed to its stack. The changes of a step come latest first. */
  putBack(direction: Direction, step: Step, change: Change): void {
    if (step.unshift(change) === 1) this.#stacks[direction].push(step);
  }

  /** Forgets a change whose put has failed. */
  drop(step: Step, change: Change): void {
    if (step.includes(change)) step.splice(step.indexOf(change), 1);
    for (const direction of ['undo', 'redo'] as const)
      this.#stacks[direction] = this.#stacks[direction].filter(({ length }) => length > 0);
  }

  /** Removes the last step, and returns its changes, latest first. */
  take(direction: Direction): Change[] {
    this.#open = undefined;
    this.#typed = undefined;
    if (this.#begun) this.#begun.step = [];
    return this.#stacks[direction].pop()?.toReversed() ?? [];
  }
}
