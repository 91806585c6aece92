/** Importing this module lets restores, `freeUnusedFiles` and the inspector read documents. package.json lists it and its importers in `sideEffects`. */

import { provideDocumentTools } from '../store/extensions/document-tools.ts';
import { lacksMigration, loadMigration } from './migration/on-demand.ts';
import { plainTextOf } from './plain-text.ts';
import { compareDocument } from './restore-document.ts';
import { conflictsIn } from './restores/conflicts.ts';
import { jsonOf } from './shown-content.ts';
import { docOf, isWhole, logOf } from './stored-document.ts';

provideDocumentTools({
  async prepare(prefix, values) {
    if (lacksMigration(logOf(prefix, values).updates())) await loadMigration();
  },
  compare: compareDocument,
  contentOf(prefix, values) {
    const log = logOf(prefix, values);
    const doc = docOf(log.updates());
    if (!isWhole(doc, log)) return undefined;
    return [doc, ...conflictsIn(doc, log).map(({ version }) => version())].map(jsonOf).join(' ');
  },
  textOf: (prefix, values) => plainTextOf(docOf(logOf(prefix, values).updates())),
});
