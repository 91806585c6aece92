/** Renders hooks for tests, in StrictMode and in components without output. Each component is unmounted after its test. */
import { act, createElement, type FunctionComponent, StrictMode } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { afterEach, vi } from 'vitest';

Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });

export const roots = new Set<Root>();

afterEach(() =>
  act(async () => {
    for (const root of roots) root.unmount();
  }),
);

export const until = (check: () => void) => act(() => vi.waitFor(check, { interval: 5 }));

/** A component that only uses this hook. `returned` has the hook's result at each render. */
export function using<T, P extends object>(hook: (props: P) => T) {
  const returned: T[] = [];
  const component: FunctionComponent<P> = (props) => {
    returned.push(hook(props));
    return null;
  };
  const now = (): T => returned[returned.length - 1] as T;
  return { component, returned, now };
}

/** Renders in StrictMode, which mounts each component twice. */
export async function render<P extends object>(
  component: FunctionComponent<P>,
  props: P,
  root = createRoot(document.createElement('div')),
) {
  roots.add(root);
  const show = (props: P) =>
    act(async () => root.render(createElement(StrictMode, null, createElement(component, props))));
  await show(props);
  return { show, unmount: () => act(async () => root.unmount()) };
}
