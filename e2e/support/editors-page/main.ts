/** CodeMirror and ProseMirror on one document, each set up as the README of its Yjs binding says. The address has the room's secret. */
import { defaultKeymap } from '@codemirror/commands';
import { EditorState as CodeState } from '@codemirror/state';
import { EditorView as CodeView, keymap as codeKeymap } from '@codemirror/view';
import { keymap } from 'prosemirror-keymap';
import { schema } from 'prosemirror-schema-basic';
import { EditorState } from 'prosemirror-state';
import { EditorView } from 'prosemirror-view';
import { yCollab, yUndoManagerKeymap } from 'y-codemirror.next';
import { redo, undo, yCursorPlugin, ySyncPlugin, yUndoPlugin } from 'y-prosemirror';
import { Doc } from 'yjs';
import { openStore } from '../../../src/index.ts';
import { TabringProvider } from '../../../src/yjs/index.ts';

declare global {
  var editors: {
    readonly provider: TabringProvider;
    /** The texts that the two editors show. */
    texts(): string[];
    /** Whether the editor with the focus has its cursor at that end of the text, and nothing selected. */
    isAt(end: 'start' | 'end'): boolean;
  };
}

const { secret = '', name } = Object.fromEntries(new URLSearchParams(location.hash.slice(1)));
const store = await openStore({ room: '~editors', secret });
const doc = new Doc();
const provider = new TabringProvider(store, 'editors', doc);
provider.on('error', reportError);
provider.awareness.setLocalStateField('user', { name, color: '#2757c9' });

const text = doc.getText('code');
const extensions = [codeKeymap.of([...yUndoManagerKeymap, ...defaultKeymap]), yCollab(text, provider.awareness)];
const code = new CodeView({
  state: CodeState.create({ doc: text.toString(), extensions }),
  parent: document.querySelector('#codemirror') ?? document.body,
});

const plugins = [
  ySyncPlugin(doc.getXmlFragment('prose')),
  yCursorPlugin(provider.awareness),
  yUndoPlugin(),
  keymap({ 'Mod-z': undo, 'Mod-y': redo }),
];
const prose = new EditorView(document.querySelector('#prosemirror'), {
  state: EditorState.create({ schema, plugins }),
});

function isAt(end: 'start' | 'end'): boolean {
  const { from, to } = code.hasFocus ? code.state.selection.main : prose.state.selection;
  const ends = code.hasFocus
    ? { start: 0, end: code.state.doc.length }
    : { start: 1, end: prose.state.doc.content.size - 1 };
  return from === to && from === ends[end];
}

await provider.whenSynced;
globalThis.editors = { provider, isAt, texts: () => [code.state.doc.toString(), prose.state.doc.textContent] };
Object.assign(globalThis, { tabring: store });
