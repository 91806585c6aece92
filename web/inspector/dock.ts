/**
 * Makes room for a docked panel: at the right edge of the window, or at the bottom of a narrow one. Invariant: no part of the page is
 * behind the panel, and the page is as before when the room is given back.
 *
 * The root element shrinks, and the body scrolls in it. The root's `translate` makes fixed elements keep to the root, not to the window.
 */

export const dock = { width: 'clamp(400px, 42vw, 760px)', height: '55dvh', isNarrow: '(width < 800px)' } as const;

const pageStyles = `
  @media screen {
    :root {
      box-sizing: border-box !important; margin: 0 auto 0 0 !important; overflow: hidden !important; translate: 0 !important;
      width: calc(100% - ${dock.width}) !important; height: 100dvh !important; min-width: 0 !important; min-height: 0 !important;
    }
    :root > body {
      position: relative !important; box-sizing: border-box !important; margin-block: 0 !important; overflow: auto !important;
      height: 100% !important; min-height: 0 !important;
    }
  }
  @media screen and ${dock.isNarrow} {
    :root { width: 100% !important; height: calc(100dvh - ${dock.height}) !important; }
  }
`;

/** Returns a function that gives the room back. The page keeps its scroll position both times. */
export function makeRoom(): () => void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(pageStyles);
  const top = scrollY;
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  document.body?.scrollBy({ top, behavior: 'instant' });
  return () => {
    const top = document.body?.scrollTop ?? 0;
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== sheet);
    scrollBy({ top, behavior: 'instant' });
  };
}
