import type { ComponentType, ReactNode } from 'react';

/** The panel components that other modules supply. Each fills its area completely. */
export interface PanelSlots {
  /** Shown below the editor when open. */
  readonly terminal: ComponentType;
  readonly narrator: ComponentType;
  readonly timeline: ComponentType;
  readonly inspector: ComponentType;
}

export interface LayoutProps {
  readonly places: PanelSlots;
  readonly editor: ReactNode;
}
