// Finds the arrows of the Cluster picture that run through a pod or under words, and their labels that are cut.
import type { Page } from '@playwright/test';

export function findArrowFaults(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    // The head may reach into the pod that it points at.
    const [STEP_PX, HEAD_PX] = [3, 14];
    const cause = document.querySelector('[data-testid=cluster-cause]');
    const line = cause?.querySelector<SVGPathElement>('path[marker-end]');
    const matrix = line?.getScreenCTM();
    if (!cause || !line || !matrix) return [];

    const steps = Math.floor((line.getTotalLength() - HEAD_PX) / STEP_PX);
    const points = Array.from({ length: steps }, (_, step) => line.getPointAtLength(step * STEP_PX).matrixTransform(matrix));
    const words = [...cause.querySelectorAll(':scope > :is(b, span)')];
    const others = document.querySelectorAll('[data-testid=cluster-picture] :is([data-shape=pod], [data-shape=object])');

    const crossed = [...words, ...others].filter((element) => {
      const { left, top, right, bottom } = element.getBoundingClientRect();
      return points.some(({ x, y }) => x > left && x < right && y > top && y < bottom);
    });
    const cut = words.filter(
      (element) => element.scrollWidth > element.clientWidth + 1 && getComputedStyle(element).overflow === 'visible',
    );
    return [
      ...crossed.map(({ textContent }) => `crossed by the arrow: ${textContent}`),
      ...cut.map(({ textContent }) => `wider than its place: ${textContent}`),
    ];
  });
}
