/** Follows Playwright's option `video`, which Playwright itself applies only to the profile of its fixture `page`. */
import type { BrowserContext, BrowserContextOptions, Page, PlaywrightWorkerOptions, TestInfo } from '@playwright/test';

function recordsRun(mode: string, retry: number): boolean {
  if (mode === 'on-first-retry' || mode === 'retry-with-video') return retry === 1;
  if (mode === 'on-all-retries') return retry > 0;
  return mode === 'retain-on-first-failure' ? retry === 0 : mode !== 'off';
}

function keepsRun(mode: string, retry: number, hasFailed: boolean): boolean {
  if (mode === 'retain-on-failure-and-retries' && retry > 0) return true;
  return !mode.startsWith('retain-') || hasFailed;
}

export class Videos {
  /** For each new profile. */
  readonly options: BrowserContextOptions;
  readonly #mode: string;
  readonly #info: TestInfo;
  readonly #pages: Page[] = [];

  constructor(video: PlaywrightWorkerOptions['video'], info: TestInfo) {
    const { mode, ...format } = typeof video === 'string' ? { mode: video } : video;
    this.#mode = mode;
    this.#info = info;
    this.options = recordsRun(mode, info.retry) ? { recordVideo: { ...format, dir: info.outputPath() } } : {};
  }

  follow(context: BrowserContext): void {
    if (this.options.recordVideo) context.on('page', (page) => this.#pages.push(page));
  }

  /** Call it when the profiles are closed. */
  async attach(hasFailed: boolean): Promise<void> {
    const videos = this.#pages.flatMap((page) => page.video() ?? []);
    // A page that has never been drawn has no video.
    await Promise.allSettled(
      videos.map(async (video, at) => {
        if (keepsRun(this.#mode, this.#info.retry, hasFailed)) {
          const path = this.#info.outputPath(`video-of-page-${at + 1}.webm`);
          await video.saveAs(path);
          this.#info.attachments.push({ name: 'video', path, contentType: 'video/webm' });
        }
        await video.delete();
      }),
    );
  }
}
