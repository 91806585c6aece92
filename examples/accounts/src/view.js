export const find = (selector) => document.querySelector(selector);

const element = (name, properties) => Object.assign(document.createElement(name), properties);

/** Passes the form's fields to `action`, and shows the text that it returns, or its error. */
export function onSubmit(selector, action) {
  const form = find(selector);
  form.inert = false;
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

export function showAccount({ user, lists }, shown) {
  const linkTo = ({ owner }) =>
    element('a', {
      href: `?list=${encodeURIComponent(owner)}`,
      textContent: `${owner}’s list`,
      ariaCurrent: owner === shown.owner,
    });
  find('nav').replaceChildren(...lists.map(linkTo));
  find('#logout').textContent = `Log out ${user}`;
  find('#share').hidden = shown.owner !== user;
  find('main').hidden = false;
}

let shownItems;

export function showItems(items, remove) {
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
