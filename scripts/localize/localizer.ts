/** Runs @lit/localize-tools with the settings of web/lit-localize.json. */
import { fileURLToPath } from 'node:url';
import { readConfigFileAndWriteSchema } from '@lit/localize-tools/lib/config.js';
import { RuntimeLitLocalizer } from '@lit/localize-tools/lib/modes/runtime.js';
import { stringifyDiagnostics } from '@lit/localize-tools/lib/typescript.js';

const config = readConfigFileAndWriteSchema(fileURLToPath(new URL('../../web/lit-localize.json', import.meta.url)));

/** The folder of the XLIFF files, and of the modules that are built from them. */
export const localesFolder = fileURLToPath(new URL('../../web/locales', import.meta.url));

/** Reads the texts of the page. Throws if a call of `msg()` cannot be extracted. Modules are built into `outputDir`. */
export function openLocalizer(outputDir = localesFolder): RuntimeLitLocalizer {
  const localizer = new RuntimeLitLocalizer({ ...config, output: { mode: 'runtime', outputDir } });
  const { errors } = localizer.extractSourceMessages();
  if (errors.length > 0) throw new Error(stringifyDiagnostics(errors));
  return localizer;
}

/** Builds a module for each translation, and one of the English texts, from which the page makes "mirrored". */
export async function buildModules(localizer: RuntimeLitLocalizer): Promise<void> {
  await localizer.build();
  await new SourceLocalizer(localizer).build();
}

/** Treats the English texts as their own translation: the tools build no module for the source language. */
class SourceLocalizer extends RuntimeLitLocalizer {
  readonly #source: RuntimeLitLocalizer;

  constructor(source: RuntimeLitLocalizer) {
    super({ ...source.config, targetLocales: [config.sourceLocale] });
    this.#source = source;
  }

  override extractSourceMessages() {
    return this.#source.extractSourceMessages();
  }

  override readTranslationsSync() {
    return { translations: new Map([[config.sourceLocale, this.extractSourceMessages().messages]]) };
  }
}

/** One line for each text that a language lacks: the XLIFF file, the id of the unit, and the English text. */
export function untranslated(localizer: RuntimeLitLocalizer): string[] {
  const { messages } = localizer.extractSourceMessages();
  const { translations } = localizer.readTranslationsSync();
  return config.targetLocales.flatMap((locale) => {
    const filled = (translations.get(locale) ?? []).filter(({ contents }) => contents.length > 0);
    const translated = new Set(filled.map(({ name }) => name));
    return messages
      .filter(({ name }) => !translated.has(name))
      .map(({ name, contents }) => {
        const english = contents.map((part) => (typeof part === 'string' ? part : part.untranslatable)).join('');
        return `web/locales/${locale}.xlf has no <target> for ${name}: ${english}`;
      });
  });
}
