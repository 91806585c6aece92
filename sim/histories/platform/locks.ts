/** The Web Locks of one browser profile. A frozen tab keeps its locks, and a tab that ends loses them. */
import { callingProgram, type Program } from './program.ts';

type Granted = (lock: Lock | null) => unknown;

interface Claim extends Lock {
  readonly program: Program;
  isHeld: boolean;
  grant(): void;
  reject(reason: unknown): void;
}

const answerMs = 1;

const excludes = (one: Lock, other: Lock): boolean =>
  one.name === other.name && (one.mode === 'exclusive' || other.mode === 'exclusive');

export class Locks {
  /** The oldest first. */
  #claims: Claim[] = [];

  request(name: string, ...rest: [Granted] | [LockOptions, Granted]): Promise<unknown> {
    const [options, granted]: [LockOptions, Granted] = rest.length === 1 ? [{}, rest[0]] : rest;
    const { mode = 'exclusive', ifAvailable, steal, signal } = options;
    const program = callingProgram();
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const release = (): void => this.#replace(this.#claims.filter((other) => other !== claim));
      const answer = (lock: Lock | null): void =>
        program.after(answerMs, () => Promise.resolve(lock).then(granted).finally(release).then(resolve, reject));
      const claim: Claim = { name, mode, program, isHeld: false, grant: () => answer({ name, mode }), reject };
      if (ifAvailable && this.#claims.some((other) => excludes(claim, other))) return answer(null);
      if (steal) this.#steal(claim);
      else this.#replace([...this.#claims, claim]);
      program.atEnd(release);
      signal?.addEventListener('abort', () => {
        if (claim.isHeld) return;
        release();
        reject(signal.reason);
      });
    });
  }

  async query(): Promise<LockManagerSnapshot> {
    const those = (areHeld: boolean): LockInfo[] =>
      this.#claims
        .filter(({ isHeld }) => isHeld === areHeld)
        .map(({ name, mode, program }) => ({ name, mode, clientId: program.name }));
    return { held: those(true), pending: those(false) };
  }

  #steal(claim: Claim): void {
    const robbed = this.#claims.filter(({ name, isHeld }) => isHeld && name === claim.name);
    for (const { program, reject } of robbed)
      program.after(answerMs, () => reject(new DOMException('The lock was stolen.', 'AbortError')));
    this.#replace([claim, ...this.#claims.filter((other) => !robbed.includes(other))]);
  }

  #replace(claims: Claim[]): void {
    this.#claims = claims;
    for (const [at, claim] of claims.entries()) {
      if (claim.isHeld || claims.slice(0, at).some((earlier) => excludes(claim, earlier))) continue;
      claim.isHeld = true;
      claim.grant();
    }
  }
}
