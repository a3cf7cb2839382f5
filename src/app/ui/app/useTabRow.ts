import { type RefObject, useLayoutEffect, useState } from 'react';
import type { TabRow } from '#app/scenes/diagram/tabs.ts';

/** Stands for the width of the menu's button until there is one to measure. */
const MENU_PX = 110;

const pixels = (length: string): number => Number.parseFloat(length) || 0;
const widthOf = (element: Element): number => element.getBoundingClientRect().width;

function measure(bar: HTMLElement, tabs: readonly Element[]): TabRow {
  const { paddingLeft, paddingRight } = getComputedStyle(bar);
  const menu = bar.firstElementChild?.querySelector('[aria-haspopup]');

  return {
    widths: tabs.map(widthOf),
    barWidth: widthOf(bar) - pixels(paddingLeft) - pixels(paddingRight),
    menuWidth: menu ? widthOf(menu) : MENU_PX,
  };
}

/** Tracks the widths of a bar and its tabs. A change of `contents` says that the bar has other tabs. */
export function useTabRow(ref: RefObject<HTMLElement | null>, contents: string): TabRow | undefined {
  const [row, setRow] = useState<TabRow>();

  useLayoutEffect(() => {
    const bar = ref.current;
    if (!bar) return undefined;

    const tabs = [...(bar.firstElementChild?.querySelectorAll('[role=tab]') ?? [])];
    const update = (): void => setRow(measure(bar, tabs));
    update();

    const observer = new ResizeObserver(update);
    for (const element of [bar, ...tabs]) observer.observe(element);
    return () => observer.disconnect();
  }, [ref, contents]);

  return row;
}
