import { html } from 'lit';

const paths = {
  menu: 'M2 4h12M2 8h12M2 12h12',
  back: 'M10 2 4 8l6 6',
  close: 'm3 3 10 10M13 3 3 13',
  warning: 'M8 1.5 1 14.5h14zM8 6.5v3M8 12v.1',
};

export const icon = (name: keyof typeof paths) =>
  html`<svg aria-hidden="true" viewBox="0 0 16 16" width="16" height="16" fill="none" stroke="currentColor" stroke-width="2" stroke-linecap="round" stroke-linejoin="round"><path d=${paths[name]} /></svg>`;
