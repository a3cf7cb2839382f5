// Outlines the subjects of a demo's stop that are not cards, such as one process or one address. Cards highlight themselves.
import { isPart, targetSelector } from '#app/explainers/targets.ts';
import { useShownStop } from '#app/state/demo-stop.ts';

let style: HTMLStyleElement | undefined;

useShownStop.subscribe(({ closed }, before) => {
  if (closed === before.closed) return;

  style?.remove();
  const parts = closed?.subject?.filter(isPart) ?? [];
  if (parts.length === 0) return;

  style ??= document.createElement('style');
  // A slide's words fill their boxes, so its outlines keep a distance.
  const selector = targetSelector(parts, []);
  style.textContent = `${selector} { outline: 2px solid var(--now); outline-offset: -1px } [data-slide] ${selector} { outline-offset: 1px }`;
  document.head.append(style);
});
