/** The colours and fonts of page.css, for a component that stands in another page. */
import { type CSSResult, unsafeCSS } from 'lit';
import pageStyles from './page.css?inline';

export const tokensFor = (selector: string): CSSResult => unsafeCSS(pageStyles.replaceAll(':root', selector));
