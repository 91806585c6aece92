/** A ring of simulated nodes in which the reader decides what happens next. */
import { Stage } from '../transcripts/stage.ts';
import type { Host } from '../world/host.ts';
import { textOf } from '../world/text.ts';
import { cart, cast, completed, LessonNotes, type LessonStep, ownersOn } from './recording.ts';

/** Simulated ms: for a write to be on all disks, and for all nodes to notice a cut. */
const written = 20;
const noticed = 5000;

export class LiveRing {
  readonly #stage = new Stage({ key: cart, names: cast });
  readonly #notes = new LessonNotes(this.#stage);
  /** The owner of each partition. */
  readonly owners = ownersOn(this.#stage);

  /** Ant and Bee both own the cart, and are on different sides of a network partition. */
  write(on: 'Ant' | 'Bee', value: string): LessonStep {
    const { a, b } = this.#stage.cast;
    return this.#step(() => this.#replace(on === 'Ant' ? a : b, () => value));
  }

  cut(): LessonStep {
    const { a, b, c, d, e } = this.#stage.cast;
    return this.#step(({ cluster }) => {
      cluster.cut([a, e], [b, c, d]);
      cluster.wait(noticed);
    });
  }

  heal(): LessonStep {
    return this.#step(({ cluster }) => {
      cluster.heal();
      cluster.settle();
    });
  }

  /** Like an application that reads all versions and writes one. */
  merge(): LessonStep {
    return this.#step(({ cast }) => this.#replace(cast.a, (versions) => versions.toSorted().join(', ')));
  }

  #replace(host: Host, change: (versions: readonly string[]) => string): void {
    const { cluster } = this.#stage;
    const read = cluster.get(host, cart);
    cluster.put(host, cart, change(read.siblings.map(({ value }) => textOf(value))), { context: read.context });
    cluster.wait(written);
  }

  #step(act: (stage: Stage) => void): LessonStep {
    act(this.#stage);
    this.#notes.step('');
    const step = completed(this.#notes.steps, this.#stage.entries).at(-1);
    if (!step) throw new Error('a step was noted');
    return step;
  }
}
