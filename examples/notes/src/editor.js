import { defaultKeymap } from '@codemirror/commands';
import { EditorView, keymap, placeholder } from '@codemirror/view';
import { openUserName } from 'tabring';
import { yCollab, yUndoManagerKeymap } from 'y-codemirror.next';
import { UndoManager } from 'yjs';

const colours = ['#2757c9', '#17753b', '#b3361c', '#7b3fb5', '#8a5a00', '#0b7285'];

/** Shows a Y.Text in CodeMirror, with the cursors of other tabs. Undo takes back only the edits of this tab. */
export function showEditor(parent, text, awareness) {
  const color = colours[awareness.clientID % colours.length];
  openUserName().subscribe((given) => {
    const name = given || `Guest ${awareness.clientID % 100}`;
    awareness.setLocalStateField('user', { name, color, colorLight: `${color}33` });
  });
  const undoManager = new UndoManager(text, { trackedOrigins: new Set() }); // the binding adds itself
  offerUndo(undoManager);
  const view = new EditorView({
    parent,
    doc: text.toString(),
    extensions: [
      yCollab(text, awareness, { undoManager }),
      keymap.of([...yUndoManagerKeymap, ...defaultKeymap]),
      placeholder('Write here and invite others.'),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ 'aria-label': 'Notes', spellcheck: 'true', autocapitalize: 'sentences' }),
    ],
  });
  adoptEditorStyles();
  return view;
}

/** CodeMirror puts its styles first in the head. A strict security policy blocks that element, and allows a sheet that a script makes. */
function adoptEditorStyles() {
  const style = document.head.querySelector('style');
  if (style?.sheet !== null) return;
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(style.textContent);
  document.adoptedStyleSheets.push(sheet);
}

/** A phone has no Ctrl+Z. */
function offerUndo(manager) {
  const [undo, redo] = document.querySelectorAll('.tools button');
  undo.onclick = () => manager.undo();
  redo.onclick = () => manager.redo();
  for (const event of ['stack-item-added', 'stack-item-popped', 'stack-cleared'])
    manager.on(event, () => {
      undo.disabled = !manager.canUndo();
      redo.disabled = !manager.canRedo();
    });
}
