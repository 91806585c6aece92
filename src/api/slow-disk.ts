/** The alarm `slow` has several causes. Its message tells a stalled disk from the others. */

export const slowDiskMessage =
  'This device’s disk is not responding. Keep this tab open: saving continues when the disk responds. ' +
  'If that takes several minutes, restart the browser.';

export const isSlowDisk = ({ message }: { readonly message?: string }): boolean => message === slowDiskMessage;
