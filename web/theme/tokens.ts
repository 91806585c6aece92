/** The colours and fonts of page.css, for a component that stands in another page. */
import { type CSSResult, unsafeCSS } from 'lit';
// biome-ignore lint/style/noRestrictedImports: the walls name no style sheets, and this one is of this folder.
import pageStyles from './page.css?inline';

export const tokensFor = (selector: string): CSSResult => unsafeCSS(pageStyles.replaceAll(':root', selector));
