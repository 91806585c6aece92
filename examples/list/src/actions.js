export const actionsOf = (list) => ({
  add: (title) => list.set(list.newId(), { title, done: false }),
  check: (id, done) => list.patch(id, { done }),
  rename: (id, title) => list.patch(id, { title }),
  remove: (id) => list.delete(id),
  undo: () => list.undo(),
});
