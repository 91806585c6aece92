/** The badge's notices: their texts, their weight, and the buttons that resolve them. */
import type { AlarmCode, StoreOptions, SyncState } from '../../src/index.ts';
import type { TextName } from './english.ts';
import { type Problem, problemOf } from './sync-words.ts';
import type { EntryName } from './view.ts';

/** An entry of the menu, or a way in which the badge leaves the page. Each is also the name of its button's text. */
export type Remedy = EntryName | 'reload' | 'dismissLoss' | 'logIn' | 'tryAgain' | 'openMoved';

export interface Notice {
  readonly text: TextName;
  readonly additions?: readonly TextName[];
  /** A 'line' fits below the status. The others float above the page. 'serious': changes are at risk, or the page is of no use. */
  readonly weight: 'line' | 'card' | 'serious';
  readonly remedies: readonly Remedy[];
}

type Look = readonly [weight: Notice['weight'], ...remedies: Remedy[]];

const notice = (text: TextName, ...[weight, ...remedies]: Look): Notice => ({ text, weight, remedies });

/** A problem without a remedy ends by itself, or outside of the page. */
const looks: Record<Exclude<Problem, 'moved' | 'needsLogin'>, Look> = {
  stopped: ['serious', 'reload'],
  noSpace: ['serious'],
  shutOutUnknown: ['serious', 'newInvitation'],
  linkReplaced: ['serious', 'paste'],
  serverFull: ['serious', 'space'],
  serverRefuses: ['serious', 'backup'],
  quotaFull: ['serious', 'backup'],
  roomDeleted: ['serious', 'backup', 'rooms'],
  notLetIn: ['card', 'tryAgain'],
  newerServer: ['card', 'reload'],
  olderServer: ['card'],
  branchedNotice: ['card', 'branches'],
  setAsideNotice: ['card', 'setAside'],
  deviceFull: ['card', 'backup'],
  otherTabFrozen: ['card'],
  slowDisk: ['line'],
  serverDown: ['line'],
  offline: ['line'],
  waiting: ['line'],
};

export interface Situation {
  /** Undefined without a store. */
  readonly state: SyncState | undefined;
  readonly alarms: readonly AlarmCode[];
  readonly isClosed: boolean;
  readonly hasNewVersion: boolean;
  /** Whether an open document needs a newer version ([YJS-15]). */
  readonly isOutdated?: boolean | undefined;
  readonly hasOtherRooms?: boolean | undefined;
  readonly hasConflict?: boolean | undefined;
  /** Whether a value of this device has lost in an item. */
  readonly hasLostEdit?: boolean | undefined;
  /** Whether the browser profile has turned out to be a copy ([ID-21]). */
  readonly isCopied?: boolean | undefined;
  readonly options: Pick<StoreOptions<unknown>, 'readOnly' | 'secret'> | undefined;
}

/** In the order in which they get a place. */
export function noticesOf(situation: Situation): Notice[] {
  const { state, alarms, isClosed, hasConflict, hasLostEdit, options } = situation;
  const notices = versionNotices(situation);
  const problem = state && problemOf(state, alarms, isClosed);
  // A viewer cannot go on working.
  const isMoot = options?.readOnly && (problem === 'offline' || problem === 'serverDown');
  if (options?.readOnly && !options.secret?.startsWith('sealed.')) notices.push(notice('readOnly', 'card', 'rooms'));
  if (problem && !isMoot) notices.push(problemNotice(problem, state, situation));
  if (state?.lost && !isClosed) notices.push(notice('dataLost', 'serious', 'dismissLoss', 'reload'));
  if (alarms.includes('unreadable') && !isClosed) notices.push(notice('unreadable', 'card', 'paste'));
  if (hasConflict) notices.push(notice('conflictNotice', 'card', 'compareTexts'));
  if (hasLostEdit && !isClosed && !options?.readOnly) notices.push(notice('lostEdit', 'card'));
  if (options?.readOnly && options.secret?.startsWith('sealed.')) notices.push(notice('viewOnly', 'line'));
  return notices;
}

function versionNotices({ hasNewVersion, isOutdated, options }: Situation): Notice[] {
  // A viewer saves nothing, but may miss a part of the text.
  if (isOutdated && options?.readOnly) return [notice('newVersion', 'line', 'reload')];
  if (isOutdated) return [{ ...notice('newVersion', 'serious', 'reload'), additions: ['outdatedText'] }];
  return hasNewVersion ? [notice('newVersion', 'line', 'reload')] : [];
}

function problemNotice(problem: Problem, state: SyncState, { hasOtherRooms, isCopied }: Situation): Notice {
  if (problem === 'notLetIn' && isCopied) return notice('copiedProfile', 'card', 'reload');
  if (problem === 'newerServer' || problem === 'olderServer')
    return { ...notice(problem, ...looks[problem]), additions: ['staysHere'] };
  // A page cannot tell each move from a login.
  if (problem === 'needsLogin')
    return { ...notice(problem, 'serious', 'logIn', 'invite', 'backup'), additions: ['loginOrMove'] };
  if (problem !== 'moved') return notice(problem, ...looks[problem]);
  const moved = movedNotice(state);
  const { additions = [], remedies } = moved;
  if (!hasOtherRooms || !remedies.includes('openMoved')) return moved;
  return { ...moved, additions: [...additions, 'movedOtherRooms'], remedies: [...remedies, 'rooms'] };
}

/** The page at the new address cannot read this one's data. */
function movedNotice({ unsynced, saving, saved, server, reach, keeper, setAside }: SyncState): Notice {
  if (setAside) return { ...notice('moved', 'card', 'setAside'), additions: ['setAsideNotice'] };
  if (unsynced === 0 && !saving && saved !== 'checking') {
    // Without a keeper, all copies may be at the old address.
    return saved === 'server'
      ? notice('moved', 'card', 'openMoved')
      : { ...notice('moved', 'card', 'backup', 'openMoved'), additions: ['movedUnkept'] };
  }
  const isStuck = server || reach === 'nobody' || reach === 'offline' || ['full', 'refused', 'absent'].includes(keeper);
  return isStuck && unsynced > 0
    ? { ...notice('moved', 'serious', 'backup', 'openMoved'), additions: ['movedUnsynced'] }
    : { ...notice('moved', 'card'), additions: ['movedSending'] };
}

const storageFailures = new Map<unknown, TextName>([
  ['full', 'openNoSpace'],
  ['forbidden', 'openForbidden'],
  ['newer', 'openNewer'],
]);

/** For an error that has kept the store from opening. */
export function failureNotice(error: unknown): Notice {
  const { code, reason, server, missing } = Object(error);
  if (code === 'invitation')
    return notice(reason === 'no-link' ? 'noInvitation' : 'damagedInvitation', 'serious', 'paste');
  if (code === 'storage') return notice(storageFailures.get(reason) ?? 'openStorage', 'serious', 'reload');
  if (code === 'unsupported')
    return missing === 'indexedDB'
      ? notice('openForbidden', 'serious', 'reload')
      : notice('openUnsupported', 'serious');
  if (code !== 'signaling') return notice('openFailed', 'serious', 'reload');
  if (server === 'login') return notice('needsLogin', 'serious', 'logIn');
  if (server === 'newer') return notice('newerServer', 'serious', 'reload');
  if (server === 'older') return notice('olderServer', 'serious', 'reload');
  if (reason === 'full') return notice('openCrowded', 'serious', 'reload');
  const isSilent = reason === 'silent' || server === 'down';
  return isSilent ? notice('needsServer', 'serious', 'reload') : notice('openRefused', 'serious', 'tryAgain');
}
