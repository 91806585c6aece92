export const actionsOf = (list) => ({
  add: (title) => list.set(list.newId(), { title, done: false }),
  check: (id, done) => list.patch(id, { done }),
  rename: (id, title, base) => list.patch(id, { title }, { initial: base }),
  remove: (id) => list.delete(id),
  undo: () => list.undo(),
});
