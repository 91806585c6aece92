/** Opens the browser's file picker. Resolves with undefined if the user cancels it, or the signal aborts. */
export function chooseFile(signal: AbortSignal): Promise<File | undefined> {
  // It has no `accept`: phones do not know the type of a backup, and messengers rename files.
  const input = Object.assign(document.createElement('input'), { type: 'file', hidden: true });
  // Safari may drop the events of an input that is not in the page.
  document.body.append(input);
  return new Promise((resolve) => {
    const end = (): void => {
      resolve(input.files?.[0]);
      input.remove();
    };
    for (const event of ['change', 'cancel']) input.addEventListener(event, end);
    signal.addEventListener('abort', end);
    input.click();
  });
}
