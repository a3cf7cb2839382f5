// Every view of the page. An entry here gives a view its tab, its `?view=` value, lazy loading, and a name that lessons can open.
import type { ComponentType } from 'react';
import type { ViewId } from '../../protocol/index.ts';
import { lazyComponent } from '../shared/lazy.tsx';

export const VIEWS: Readonly<Record<ViewId, ComponentType>> = {
  flow: lazyComponent(async () => (await import('./flow/Stage.tsx')).Stage),
  apps: lazyComponent(async () => (await import('./apps/AppsView.tsx')).AppsView),
  scheduling: lazyComponent(async () => (await import('./scheduling/SchedulingView.tsx')).SchedulingView),
  network: lazyComponent(async () => (await import('./network/NetworkView.tsx')).NetworkView),
  node: lazyComponent(async () => (await import('./node/NodeView.tsx')).NodeView),
  storage: lazyComponent(async () => (await import('./storage/StorageView.tsx')).StorageView),
  dashboard: lazyComponent(async () => (await import('./dashboard/DashboardView.tsx')).DashboardView),
};

/** In the order of the tabs. */
export const VIEW_IDS = Object.keys(VIEWS) as readonly ViewId[];
