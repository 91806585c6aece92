/** The menu's way from a backup to a restored room: reading, preview, progress and result. */
import { html, nothing } from 'lit';
import {
  createInvitation,
  eraseRoom,
  type FetchedDay,
  type FileSource,
  formatInvitation,
  openStore,
  openSync,
  type RestoreCounts,
  type RestoreOptions,
  type RestoreProblem,
  type RestoreReport,
  restoreRoom,
  type Store,
} from '../../src/index.ts';
import { chooseFile } from './choose-file.ts';
import type { TextName } from './english.ts';
import { removalPicker, restorePicker } from './restore-picker.ts';
import { enterRoom } from './room-views.ts';
import { saveBackup } from './save-backup.ts';
import type { Menu, View } from './view.ts';
import { otherFiles, type Words } from './words.ts';

/** An earlier state of a room, from any source. */
interface Backup {
  readonly title: TextName;
  readonly name: string;
  /** Gives a snapshot, or the lines of an export anew at each call. `progress` gets the share that is read, from 0 to 1. */
  open(progress?: (done: number) => void): FileSource | FetchedDay;
}

const kinds = { items: 'restoreItems', files: 'restoreFiles', documents: 'restoreTexts' } as const;
const allKinds = Object.keys(kinds) as (keyof typeof kinds)[];
const reasons = { damaged: 'restoreDamaged', 'needs-yjs': 'restoreNeedsText', failed: 'restoreFailed' } as const;
const problemsShown = 100;

export async function openBackup(menu: Menu, store: Store<unknown>, signal: AbortSignal): Promise<void> {
  const file = await chooseFile(signal);
  if (file) await showPreview(menu, store, backupIn(file), signal);
}

const backupIn = (file: File): Backup => ({
  title: 'openBackup',
  name: file.name,
  async *open(progress) {
    const pieceBytes = 262_144;
    for (let at = 0; at < file.size; at += pieceBytes) {
      progress?.(at / file.size);
      yield new Uint8Array(await file.slice(at, at + pieceBytes).arrayBuffer());
    }
  },
});

const note = ({ title, name }: Backup, text: TextName): View => ({
  title,
  content: ({ words }) => html`<p>${words.say(text, { name })}</p>`,
});

export async function showPreview(
  menu: Menu,
  store: Store<unknown>,
  backup: Backup,
  signal: AbortSignal,
): Promise<void> {
  menu.show(note(backup, 'restoreReading'));
  try {
    const report = await restoreRoom(store, backup.open(menu.progress), { dryRun: true, listAdded: true, signal });
    const isEmpty = report.keys + report.problems.length === 0 && !report.added?.length;
    menu.show(isEmpty ? note(backup, 'backupEmpty') : preview(store, backup, report));
  } catch (error) {
    if (Object(error).name !== 'OtherFileError') throw error;
    menu.show(note(backup, otherFiles[Object(error).kind] ?? 'noBackup'));
  }
}

const sumOf = (report: RestoreReport, found: keyof RestoreCounts): number =>
  allKinds.reduce((sum, kind) => sum + report[kind][found], 0);

const preview = (
  store: Store<unknown>,
  backup: Backup,
  report: RestoreReport,
  picker = restorePicker(report.entries),
  removals = removalPicker(report.added ?? []),
): View => ({
  title: backup.title,
  content(menu) {
    const { button, words, options } = menu;
    const { say } = words;
    // It takes no signal: a tap beside the dialog must not leave half a room.
    const restore = (target: Store<unknown>, choice: RestoreOptions = {}) => {
      menu.show(note(backup, 'restoring'));
      menu.progress(0);
      const onProgress = (keys: number): void => menu.progress(keys / Math.max(1, report.keys));
      return restoreRoom(target, backup.open(), { ...choice, onProgress });
    };
    const [only, remove] = [picker.chosen, removals.chosen];
    const isRemoving = remove.length > 0;
    const here = (keepChanges: boolean) => async (signal: AbortSignal) => {
      // This device may have the only copy of the edits that the restore replaces.
      const { saved, saving } = openSync(store).snapshot();
      if (!keepChanges && (saving || saved === 'device' || saved === 'checking')) await saveBackup(menu, store, signal);
      const done = await restore(store, { keepChanges, only, ...(isRemoving && !keepChanges && { remove }) });
      // A user who has chosen everything also expects the things that the preview could not offer.
      const all = [...(picker.hasAll ? report.problems : []), ...done.problems];
      const problems = [...new Map(all.map((problem) => [problem.kind + problem.name, problem])).values()];
      menu.show(result(backup, { ...done, problems }, { keepChanges, only, remove, isChoice: !picker.hasAll }));
    };
    const [isMissing, isChanged] = ['missing', 'changed'].map((wanted) => only.some(({ state }) => state === wanted));
    const hasAll = report.entries.length + report.problems.length === 0;
    const mayWrite = !options?.readOnly;
    const undoLabel = isRemoving
      ? say(only.length > 0 ? 'restoreAndRemove' : 'restoreRemove', { count: words.number(remove.length) })
      : say(isMissing && isChanged ? 'restoreAll' : 'restoreChanges');
    const mayUndo = isChanged || isRemoving;
    return [
      backup.title === 'openBackup' && report.entries.length > 0 && origin(report, menu),
      html`<p>${say('restoreCompared', { name: backup.name })}</p>`,
      table(report, words, { missing: 'restoreMissing', changed: 'restoreChanged', present: 'restorePresent' }),
      warnings(report, words),
      report.entries.length > 0 && picker.render(menu),
      html`<p>${say(hasAll ? 'restoreNothing' : 'restoreNote')}</p>`,
      mayWrite &&
        sumOf(report, 'missing') > 0 &&
        button(say('restoreDeleted'), isMissing ? here(true) : undefined, report.room.isOther ? 'danger' : 'primary'),
      mayWrite &&
        !removals.isEmpty && [
          html`<p>${say(backup.title === 'openBackup' ? 'restoreNotInFile' : 'restoreAdded')}</p>`,
          removals.render(menu),
          report.added?.some(({ kind }) => kind === 'document') ? html`<p>${say('restoreEmpties')}</p>` : nothing,
        ],
      isRemoving && html`<p>${say('restoreRemoves')}</p>`,
      mayWrite && isChanged && html`<p>${say('restoreReplaces')}</p>`,
      mayWrite && mayUndo && button(say('backup'), (signal) => saveBackup(menu, store, signal)),
      mayWrite &&
        (isRemoving || sumOf(report, 'changed') > 0) &&
        button(undoLabel, mayUndo ? here(false) : undefined, 'danger'),
      options && button(say('restoreAsNew'), () => fillNewRoom(menu, backup, restore)),
    ].map((part) => part || nothing);
  },
});

function origin({ room: { name, isOther } }: RestoreReport, menu: Menu) {
  if (isOther === false) return nothing;
  const { say } = menu.words;
  // All unnamed rooms of an application have its name.
  const named = name === undefined || name === menu.name ? nothing : say('restoreRoomName', { name });
  return html`<p class="warning">${say(isOther ? 'restoreOtherRoom' : 'restoreUnknownRoom')} ${named} ${say('restoreSeenByAll')}</p>`;
}

/** The page enters the room only when this device has all of it. The keeper gets it then. */
async function fillNewRoom(
  menu: Menu,
  backup: Backup,
  restore: (target: Store<unknown>) => Promise<RestoreReport>,
): Promise<void> {
  const invitation = createInvitation(menu.name);
  const { onSecret: _, ...ofPage } = menu.options ?? {};
  const options = { ...ofPage, ...invitation, invited: false, readOnly: false, keep: false };
  const store = await openStore(options);
  const report = await restore(store).catch(async (error: unknown) => {
    await eraseRoom(options, { force: true });
    throw error;
  });
  await store.close();
  const link = formatInvitation(invitation, location.href);
  const enter = () => enterRoom(menu, link);
  if (report.problems.length === 0) await enter();
  else menu.show(result(backup, report, { enter }));
}

interface Ending extends Pick<RestoreOptions, 'keepChanges' | 'only' | 'remove'> {
  /** Whether the user has left out a part of the backup. */
  readonly isChoice?: boolean;
  readonly enter?: () => unknown;
}

const result = ({ title }: Backup, report: RestoreReport, { keepChanges, enter, ...choice }: Ending): View => ({
  title,
  content: ({ words, button }) =>
    html`${summary(report, choice, words)}
      ${table(report, words, { missing: 'restoreReturned', changed: keepChanges ? 'restoreKept' : 'restoreReverted' })}
      ${warnings(report, words)}
      ${enter ? button(words.say('join'), enter, 'primary') : nothing}`,
});

function summary(
  { problems, removed }: RestoreReport,
  { only, remove = [], isChoice }: Ending,
  { say, number }: Words,
) {
  const restored = say(problems.length > 0 ? 'restoredPartly' : isChoice ? 'restoredChoice' : 'restored');
  return [
    only?.length === 0 ? nothing : html`<p>${restored}</p>`,
    removed
      ? html`<p>${say('restoreRemoved', { count: number(removed.length), total: number(remove.length) })}</p>`
      : nothing,
  ];
}

/** Leaves out rows and columns that have only zeros. */
function table(report: RestoreReport, words: Words, titles: Partial<Record<keyof RestoreCounts, TextName>>) {
  const all = Object.entries(titles) as [keyof RestoreCounts, TextName][];
  const columns = all.filter(([found]) => sumOf(report, found) > 0);
  const rows = allKinds.filter((kind) => columns.some(([found]) => report[kind][found] > 0));
  if (rows.length === 0) return nothing;
  const row = (kind: keyof typeof kinds) =>
    html`<tr><th scope="row">${words.say(kinds[kind])}</th>${columns.map(([found]) => html`<td>${words.number(report[kind][found])}</td>`)}</tr>`;
  return html`<table>
    <tr><td></td>${columns.map(([, title]) => html`<th scope="col">${words.say(title)}</th>`)}</tr>
    ${rows.map(row)}
  </table>`;
}

function warnings({ problems, removed, wasCurrent, isIncomplete }: RestoreReport, { say, number }: Words) {
  const entry = ({ kind, name, reason, message }: RestoreProblem) =>
    html`<li><bdi>${kind === 'line' ? say('restoreLine', { name }) : name}</bdi>: ${say(reasons[reason], { message })}
      ${reason === 'damaged' ? html`<small lang="en">${message}</small>` : nothing}</li>`;
  const list = html`<div class="warning">
    <p>${say(removed ? 'restoreSkipped' : 'restoreProblems', { count: number(problems.length) })}</p>
    <ul tabindex="0">${problems.slice(0, problemsShown).map(entry)}${problems.length > problemsShown ? html`<li>…</li>` : nothing}</ul>
  </div>`;
  return [
    wasCurrent ? nothing : html`<p part="notice">${say('restoreStale')}</p>`,
    isIncomplete ? html`<p class="warning">${say('restoreIncomplete')}</p>` : nothing,
    problems.length > 0 ? list : nothing,
  ];
}
