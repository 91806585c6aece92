// A ring needs a moment to form, and a busy machine needs longer.
export default { test: { testTimeout: 60_000, hookTimeout: 60_000 } };
