export const actionsOf = (list) => ({
  add: (title) => list.set(list.newId(), { title, done: false }),
  check: (id, done) => list.patch(id, { done }),
  rename: (id, title, base) => list.set(id, { ...base, title }, { base }), // base: the item that the user saw
  remove: (id) => list.delete(id),
  undo: () => list.undo(),
});
