/**
 * The oldest versions in which Tabring runs. vite.config.ts builds the page for
 * them, and tests/repository/browsers.test.ts checks the code and the README against them.
 */
export const oldestBrowsers = { Chrome: 123, Edge: 123, Firefox: 120, Safari: 17.5 };

/** For a sentence: "Chrome 123, Edge 123, … or newer". */
export const supportedBrowsers = `${Object.entries(oldestBrowsers)
  .map((browser) => browser.join(' '))
  .join(', ')} or newer`;
