/** Importing this module lets restores and `freeUnusedFiles` read documents. package.json lists it and its importers in `sideEffects`. */
import { provideDocumentTools } from '../store/extensions/document-tools.ts';
import { compareDocument } from './restore-document.ts';
import { contentOf } from './stored-document.ts';

provideDocumentTools({ compare: compareDocument, contentOf });
