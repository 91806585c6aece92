/** Importing this module lets restores, `freeUnusedFiles` and the inspector read documents. package.json lists it and its importers in `sideEffects`. */
import { provideDocumentTools } from '../store/extensions/document-tools.ts';
import { deleteDocument } from './delete-document.ts';
import { plainTextOf } from './plain-text.ts';
import { compareDocument } from './restore-document.ts';
import { contentOf, docOf, logOf } from './stored-document.ts';

provideDocumentTools({
  compare: compareDocument,
  contentOf,
  delete: deleteDocument,
  textOf: (prefix, values) => plainTextOf(docOf(logOf(prefix, values))),
});
