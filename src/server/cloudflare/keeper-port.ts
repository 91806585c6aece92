/** The interface between signaling and the keeper within the object of a label. `room` is a room's name at the server. */
import type { KeepAnswer, KeeperWelcome } from '../../wire/signaling/protocol.ts';
import type { Account } from '../admit.ts';
import type { ClientSocket, KeeperMessage } from '../dispatcher.ts';
import type { SavedClient } from '../rooms.ts';
import type { Connection } from './connection.ts';

/** No promise rejects. */
export interface LabelKeeperPort {
  /** The client's join waits for this. */
  prepare(from: Connection, room: string): Promise<boolean>;
  welcome(room: string, handle: string | undefined, account?: Account): KeeperWelcome;
  isReplaced(room: string): boolean;
  answer(from: Connection, room: string, message: KeeperMessage): Promise<KeepAnswer>;
}

export interface LabelSignaling {
  clients(): Connection[];
  clientsIn(room: string): Connection[];
  /** Puts a node of the keeper into its room. No client hears of that. */
  seat(socket: ClientSocket, client: SavedClient): void;
  leave(socket: ClientSocket): void;
}
