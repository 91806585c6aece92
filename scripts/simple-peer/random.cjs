/** Stands in for `randomBytes` of Node. simple-peer only asks for the bytes as hexadecimal text. */
/** @param {number} length */
module.exports = (length) => ({
  toString: () =>
    [...crypto.getRandomValues(new Uint8Array(length))].map((byte) => byte.toString(16).padStart(2, '0')).join(''),
});
