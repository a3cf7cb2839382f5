// Buttons that a small part has no room for. They appear above it while it has the pointer or the focus.
import { type FocusEvent, type HTMLAttributes, type PointerEvent, type ReactNode, useState } from 'react';
import styles from './Cluster.module.css';

interface ToolsState {
  readonly isShown: boolean;
  /** The handlers for the element that contains both the part and its tools. */
  readonly handlers: HTMLAttributes<HTMLElement>;
}

const hasOpenMenu = (element: Element): boolean => element.querySelector('[aria-expanded="true"]') !== null;

export function useTools(): ToolsState {
  const [isHovered, setHovered] = useState(false);
  const [isFocused, setFocused] = useState(false);

  const onBlur = ({ currentTarget, relatedTarget }: FocusEvent): void => {
    if (!currentTarget.contains(relatedTarget) && !hasOpenMenu(currentTarget)) setFocused(false);
  };
  // A button that is removed while it has the focus reports no blur.
  const onPointerLeave = ({ currentTarget }: PointerEvent): void => {
    setHovered(false);
    if (!currentTarget.contains(document.activeElement) && !hasOpenMenu(currentTarget)) setFocused(false);
  };
  return {
    isShown: isHovered || isFocused,
    handlers: {
      onPointerEnter: ({ pointerType }) => setHovered(pointerType !== 'touch'),
      onPointerLeave,
      onFocus: () => setFocused(true),
      onBlur,
    },
  };
}

/** @param isBelow its part may be at the top of the picture */
export function Tools({ children, isBelow }: { readonly children: ReactNode; readonly isBelow?: boolean }): ReactNode {
  return (
    children && (
      <span className={styles['tools']} data-below={isBelow || undefined} data-no-export data-testid="cluster-tools">
        {children}
      </span>
    )
  );
}
