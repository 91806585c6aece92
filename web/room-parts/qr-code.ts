/** A link as a QR code. */
import { css, html, nothing } from 'lit';
import { encode } from 'uqr';

/** Bytes that a QR code of level M holds. */
const longestCode = 2331;

export const qrStyles = css`
  .code { inline-size: 240px; max-inline-size: 100%; padding: 16px; border-radius: 12px; background: #fff; }
  .code svg { display: block; inline-size: 100%; }
`;

/** Shows no code if the link is too long for one. */
export function qrCode(link: string, label: string) {
  if (link.length > longestCode) return nothing;
  const { data, size } = encode(link, { ecc: 'M', border: 0 });
  const path = data.flatMap((row, y) => row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : ''))).join('');
  return html`<div class="code"><svg viewBox="0 0 ${size} ${size}" role="img" aria-label=${label} shape-rendering="crispEdges"><path d=${path} fill="#000" /></svg></div>`;
}

/** Whether the link leads each device to itself. */
export const isLoopback = (link: string): boolean =>
  URL.canParse(link) && /^(127\..*|\[::1\]|(.*\.)?localhost)$/.test(new URL(link).hostname);
