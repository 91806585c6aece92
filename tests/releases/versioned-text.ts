/** A Yjs document with a `minVersion`, in a page of household-page.ts. The rooms from 1.6.0 on have it. */
import type { Page } from '@playwright/test';
import type * as Y from 'yjs';
import type * as YjsEntry from '../../src/yjs/index.ts';

export const versionedText = { text: 'Monday: soup. Tuesday: rice and beans.', minVersion: 3 };

interface Visit extends Pick<YjsEntry.ProviderOptions, 'version' | 'minVersion'> {
  /** Each letter is appended and stored by itself. */
  readonly typed?: string;
}

interface Visited {
  /** The text and the state before the typing. */
  readonly text: string;
  readonly outdated: boolean;
  /** The name of the error, if the typing was refused. */
  readonly error?: string;
}

/** Opens the document as this version of the application, types, and closes it. */
export const visitVersionedText = (page: Page, visit: Visit): Promise<Visited> =>
  page.evaluate(async ({ typed = '', ...versions }) => {
    const whole = library as typeof library & typeof YjsEntry & { Y: typeof Y };
    const provider = new whole.TabringProvider(tabring, 'menu', new whole.Y.Doc(), versions);
    await provider.whenSynced;
    const text = provider.doc.getText();
    const found = { text: text.toString(), outdated: provider.outdated };
    try {
      for (const letter of typed) {
        text.insert(text.length, letter);
        await provider.flush();
      }
      return found;
    } catch (error) {
      return { ...found, error: (error as Error).name };
    } finally {
      await provider.destroy();
    }
  }, visit);
