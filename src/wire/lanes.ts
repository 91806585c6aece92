/** The two queues of a link ([NET-7]). Control overtakes bulk. The invariant: within a lane, messages arrive in the order sent. */
import { limits } from '../core/limits.ts';
import type { Send } from '../core/ready.ts';

export type Lane = 'control' | 'bulk';

/** The core has chosen the lane by an estimate. `length`: of the encoded message. */
export const laneOf = ({ isBulk }: Send, length: number): Lane =>
  isBulk || length > limits.controlBytes ? 'bulk' : 'control';
