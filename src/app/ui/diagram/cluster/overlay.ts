import { type ReactNode, createContext } from 'react';

/** A page's overlay on the things of the Cluster picture. It is rendered in the scene's coordinates, and may call `useDrawing`. */
export const SceneOverlayContext = createContext<ReactNode>(undefined);
