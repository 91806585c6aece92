/** Whether the page is an installed app, and how it becomes one. */

/** Chromium's offer. It comes once, perhaps before a menu is on the page. */
let offer: (Event & { prompt?(): Promise<unknown> }) | undefined;
addEventListener('beforeinstallprompt', (event) => {
  offer = event;
});
addEventListener('appinstalled', () => {
  offer = undefined;
});

export const isInstalled = (): boolean => matchMedia('(display-mode: standalone), (display-mode: minimal-ui)').matches;

/** 'by-hand': iOS has no prompt, and its installed apps do not share the browser's storage. */
export function wayToInstall(): 'prompt' | 'by-hand' | undefined {
  if (offer !== undefined) return 'prompt';
  return Reflect.get(navigator, 'standalone') === false && navigator.maxTouchPoints > 0 ? 'by-hand' : undefined;
}

export async function promptToInstall(): Promise<void> {
  const taken = offer;
  offer = undefined;
  await taken?.prompt?.();
}
