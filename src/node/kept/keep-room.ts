/**
 * Opens the node that a folder has for a room. Each room has a file there, with the state of its node: its data,
 * its token at the signaling server, and the newest secret of the room, in case the link is an old one ([SEC-3]).
 */
import { basename } from 'node:path';
import type { Store } from '../../api/api.ts';
import { callListener } from '../../async/call-listener.ts';
import { sleep } from '../../async/sleep.ts';
import { noteOf, withNote } from '../../room/secret/later-secret.ts';
import { type Invitation, readInvitation } from '../invitation.ts';
import { type OpenNodeOptions, openNode } from '../open-node.ts';
import { openSqlite } from '../sqlite/sqlite.ts';
import { SqliteStorage } from '../sqlite/sqlite-storage.ts';
import { isDoubtful, secretsIn } from './file-secrets.ts';
import { addAlias, findFile, nameFor } from './kept-files.ts';
import { findPredecessors, isOfSameRoom, type Predecessor } from './predecessors.ts';
import { SealedNotes } from './sealed-notes.ts';

export interface KeepOptions<T = Uint8Array>
  extends Omit<OpenNodeOptions<T>, 'storage' | 'token' | 'secret' | 'secrets'> {
  readonly folder: string;
  /** The files in this folder that this process has open. */
  readonly filesInUse: readonly string[];
}

export interface KeptNode<T = Uint8Array> extends AsyncDisposable {
  readonly store: Store<T>;
  /** 'followed': the room has a newer secret than the link, and the file has it. 'unsaved': the disk has refused that secret. */
  readonly link: 'as given' | 'followed' | 'unsaved';
  /** Stopped nodes of this folder that may have been in this room before its secret was replaced. */
  readonly predecessors: readonly Predecessor[];
  isHeirOf(predecessor: Predecessor): boolean;
  /**
   * Lets a predecessor hand over what only it has, and deletes its file. Its links lead to this node from then on. Resolves with false if the
   * file is set aside instead ([SEC-22]).
   */
  takeOver(predecessor: Predecessor): Promise<boolean>;
}

const lookMs = 100;

const setAside =
  'was left unchanged, because a device whose access was revoked may have changed it, or created the current link: to get its data, open this folder with the old link, and export the room';

/** Path of the file of the link's room. Earlier links of the room lead to the same one. TypeError for anything but a link. */
export function fileOf(link: string | Invitation, { folder, app = '' }: Pick<KeepOptions, 'folder' | 'app'>): string {
  return findFile(folder, nameFor(readInvitation(link), app));
}

/** In a sealed room, a file has only the note of a secret, and the link has the root ([SEAL-3]). */
const newestSecret = (given: string | undefined, noted: string | undefined): string | undefined =>
  given === undefined || noted === undefined ? (noted ?? given) : (withNote(given, noted) ?? given);

/** Rejects as `openNode` does, and with a StorageFailure if the file cannot be used. */
export async function keepRoom<T = Uint8Array>(
  link: string | Invitation,
  { folder, filesInUse, ...options }: KeepOptions<T>,
): Promise<KeptNode<T>> {
  const invitation = readInvitation(link);
  const { app = '' } = options;
  const file = fileOf(link, { folder, app });
  const storage = new SqliteStorage(file, openSqlite);
  const { room } = invitation;
  const ofLink = { app, room, secret: invitation.secret ?? '' };
  const sealed = new SealedNotes(storage, ofLink);
  const noted = storage.note('secret');
  let secret = newestSecret(invitation.secret, noted && sealed.whole(noted));
  let isSaved = true;

  function onSecret(successor: string): void {
    secret = successor;
    try {
      storage.setNote('secret', sealed.hide(noteOf(successor)));
      addAlias(nameFor({ ...invitation, secret: successor }, app), file);
      isSaved = true;
    } catch {
      isSaved = false;
    }
    callListener(options.onSecret, successor);
  }

  async function open(own: SqliteStorage, more: OpenNodeOptions<T>): Promise<Store<T>> {
    const closed = secret === undefined ? {} : { secret };
    try {
      return await openNode(link, {
        join: 'now',
        ...options,
        ...closed,
        ...more,
        storage: own,
        token: () => own.token,
      });
    } catch (error) {
      await own.close();
      throw error;
    }
  }

  const predecessors = secret === undefined ? [] : findPredecessors(file, filesInUse);
  const store = await open(
    storage,
    secret === undefined ? {} : { secrets: secretsIn(storage, sealed, { app, room, secret }, onSecret) },
  );
  if (secret !== undefined && secret !== invitation.secret) callListener(options.onSecret, secret);
  return {
    store,
    predecessors,
    isHeirOf: (predecessor) => isOfSameRoom(predecessor, store.view(), storage),
    get link() {
      if (secret === invitation.secret) return 'as given';
      return isSaved ? 'followed' : 'unsaved';
    },
    async takeOver(predecessor) {
      const own = new SqliteStorage(predecessor.file, openSqlite);
      const isSetAside = isDoubtful(own, storage);
      const { dataKeys } = new SealedNotes(own, ofLink, ['', ...sealed.dataKeys]);
      await own.close();
      if (isSetAside) {
        console.warn(`tabring: ${predecessor.file} ${setAside}.`);
        return false;
      }
      // The room may lack these keys. The next opening stores them there.
      sealed.addKeys(dataKeys);
      // An earlier link that leads here must find the present secret.
      if (secret !== undefined) storage.setNote('secret', sealed.hide(noteOf(secret)));
      addAlias(basename(predecessor.file), file);
      const quietly = { signal: store.closed, onWaiting: () => undefined };
      await using earlier = await open(own, quietly);
      // The rings of the two may differ, and the last member of a ring leaves with its data.
      while (!earlier.view().members.some(({ id, status }) => id !== predecessor.node && status === 'up')) {
        earlier.closed.throwIfAborted();
        await sleep(lookMs);
      }
      await earlier.leave();
      return true;
    },
    [Symbol.asyncDispose]: () => store.close(),
  };
}
