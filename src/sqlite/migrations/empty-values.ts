/**
 * A file from before snapshots has no row in `bytes` for an empty value. Only snapshots need those rows, so a file gets them with its first
 * one: to look for them at each opening would read all entries.
 */
export const addEmptyValuesSql = `insert or ignore into bytes
  select e.key, (v.value ->> '$.dot[0]') || ':' || (v.value ->> '$.dot[1]'), x'' from entries e, json_each(e.entry, '$.live') v
  where instr(e.entry, '"size":0') and json_valid(e.entry) and v.value ->> 'size' = 0`;
