/** The parts of PouchDB 9 that pouchdb-list.ts uses. Its published types would add globals to the whole project. */
declare module 'pouchdb-browser' {
  export default class PouchDB<Doc> {
    constructor(name: string);
    allDocs(options: { readonly include_docs: true }): Promise<{ readonly rows: readonly { readonly doc: Doc }[] }>;
    /** A document that was refused has no revision. */
    bulkDocs(docs: readonly Doc[]): Promise<readonly { readonly rev?: string }[]>;
  }
}
