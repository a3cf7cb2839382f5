import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { type TaskBarSlot, useTaskBarSlots } from '../actions/task-bar.ts';

/** Moves buttons to the row below a lesson's tools, if the layout has one. */
export function InTaskBar({ slot, children }: { readonly slot: TaskBarSlot; readonly children: ReactNode }): ReactNode {
  const element = useTaskBarSlots((slots) => slots[slot]);
  return element ? createPortal(children, element) : children;
}
