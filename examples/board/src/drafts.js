// Keeps typed text that the store does not have. It is in the tab's sessionStorage, so it survives a reload.
// A draft waits in its field. A text that has lost its field shows below the header, until the user saves or discards it.

const element = (name, properties) => Object.assign(document.createElement(name), properties);

/** `owner` keeps the drafts of several applications or users apart. */
export function openDrafts(owner) {
  const storageKey = `drafts/${owner}`;
  let { drafts, unsaved } = load() ?? { drafts: {}, unsaved: {} };
  /** By key: the last write of a text, as a function that repeats it. */
  const writes = new Map();
  let isForgotten = false;
  const notices = element('div', { id: 'unsaved', ariaLive: 'assertive' });
  document.querySelector('header').after(notices);
  addEventListener('room-removed', forget);
  show();

  function load() {
    try {
      return JSON.parse(sessionStorage.getItem(storageKey));
    } catch {
      return undefined;
    }
  }

  /** If the browser refuses to store the texts, the page asks before it closes. */
  function store() {
    const isEmpty = isForgotten || Object.keys({ ...drafts, ...unsaved }).length === 0;
    removeEventListener('beforeunload', ask);
    try {
      sessionStorage.removeItem(storageKey);
      if (!isEmpty) sessionStorage.setItem(storageKey, JSON.stringify({ drafts, unsaved }));
    } catch {
      if (!isEmpty) addEventListener('beforeunload', ask);
    }
  }

  function ask(event) {
    event.preventDefault();
  }

  function show() {
    const button = (textContent, onclick) => element('button', { type: 'button', textContent, onclick });
    const all = Object.entries(unsaved).map(([key, { text, reason }]) => {
      const notice = element('div');
      notice.append(element('p', { textContent: reason }));
      notice.append(element('blockquote', { textContent: text, dir: 'auto', tabIndex: 0 }));
      if (writes.has(key)) notice.append(button('Save again', () => save(key, text, writes.get(key))));
      notice.append(button('Discard', () => discard(key)));
      return notice;
    });
    notices.replaceChildren(...all);
  }

  /** A draft is any JSON value. An empty one is removed. */
  function set(key, draft) {
    if (draft) drafts[key] = draft;
    else delete drafts[key];
    store();
  }

  /** Shows a text that the store does not have, in place of an earlier one with this key. */
  function rescue(key, text, reason = 'This text was not saved:') {
    if (isForgotten || !text.trim()) return;
    unsaved[key] = { text, reason };
    store();
    show();
  }

  function discard(key) {
    writes.delete(key);
    if (!unsaved[key]) return;
    delete unsaved[key];
    store();
    show();
  }

  /** Calls `write`, and rescues the text if that fails. Of several writes with one key, the last one counts. */
  async function save(key, text, write) {
    const again = () => write();
    writes.set(key, again);
    try {
      await write();
      if (writes.get(key) === again) discard(key);
    } catch (error) {
      if (writes.get(key) === again) rescue(key, text);
      throw error; // the badge says why
    }
  }

  /** Gives a field its draft, by the field's name, and keeps what the user types. */
  function keep(field) {
    if (!field) return;
    field.value = drafts[field.name] ?? field.value;
    field.oninput = () => set(field.name, field.value);
    field.form.onreset = () => set(field.name, undefined);
  }

  /** Empties a kept field for the next text, and passes this one to `write`. If that fails, the text comes back. */
  async function submit(field, write) {
    const text = field.value.trim();
    const fill = (value) => set(field.name, Object.assign(field, { value }).value);
    fill('');
    try {
      await write(text);
    } catch (error) {
      if (field.value === '') fill(text);
      else rescue(`${field.name}/${text}`, text);
      throw error;
    }
  }

  /** A logout leaves no text behind. */
  function forget() {
    [drafts, unsaved, isForgotten] = [{}, {}, true];
    store();
    show();
  }

  return { get: (key) => drafts[key], set, keep, submit, save, rescue, forget };
}
