export const find = (selector) => document.querySelector(selector);

const element = (name, properties) => Object.assign(document.createElement(name), properties);

/** Passes the form's fields to `action`, and shows the text that it returns, or its error. */
export function onSubmit(selector, action) {
  const form = find(selector);
  form.onsubmit = async (event) => {
    event.preventDefault();
    try {
      find('#message').textContent = await action(Object.fromEntries(new FormData(form, event.submitter)));
      form.reset();
    } catch (error) {
      find('#message').textContent = error.message;
    }
  };
}

export function showAccount({ user, lists, guests = [], paused = [] }, shown) {
  const linkTo = ({ owner }) =>
    element('a', {
      href: `?list=${encodeURIComponent(owner)}`,
      textContent: `${owner}’s list`,
      ariaCurrent: owner === shown,
    });
  find('nav').replaceChildren(...lists.map(linkTo));
  find('#logout').textContent = `Log out ${user}`;
  const remove = (guest) => element('button', { name: 'guest', value: guest, textContent: `Remove ${guest}` });
  find('#unshare').replaceChildren(...[...guests, ...paused].map(remove));
  find('#paused').hidden = paused.length === 0;
  find('#paused span').textContent = paused.join(', ');
  find('#own').hidden = shown !== user;
  find('main').hidden = false;
}

/** `list` is undefined if the account does not have it. `unsaved` is the owner of another list that may have unsynced edits. */
export function showList(list, { isOwn, unsaved }) {
  const texts = {
    roomDeleted: 'This list was deleted on the server. Copy what you need. Its owner can start over.',
    linkReplaced: 'The members of this list have changed. Reconnecting …',
  };
  if (unsaved) texts.savedOnServer = `Still syncing ${unsaved}’s list`;
  Object.assign(find('tabring-badge'), { store: list?.store, options: list?.options, texts, hidden: !list });
  find('#missing').hidden = Boolean(list);
  // While a list reopens under a new invitation, the user can go on typing.
  if (!list || list.items) find('#add').inert = !list;
  find('#renew').hidden = !isOwn || list?.sync?.refusal !== 'deleted';
  find('#aside').hidden = !list?.sync?.setAside;
  showItems(list?.items ?? [], list?.collection?.delete);
}

let shownItems;

function showItems(items, remove) {
  if (items === shownItems) return;
  shownItems = items;
  const lines = [...items].map(([id, { title }]) => {
    const line = element('li');
    const button = element('button', { textContent: '✕', ariaLabel: `Delete ${title}`, onclick: () => remove(id) });
    line.append(element('span', { textContent: title }), button);
    return line;
  });
  find('ul').replaceChildren(...lines);
}
