// Registers the shell, the images' contents and Docker with the node. Each is downloaded on first use.
import { lazyModule } from '../../base/lazy-module.ts';
import { installedDocker } from '../node/runtime/state.ts';
import { installedLayouts, installedShell } from '../node/software.ts';

export const nodeShell = lazyModule(() => import('./shell/entry.ts'));
export const imageLayouts = lazyModule(() => import('./images/layout.ts'));
export const dockerDaemon = lazyModule(() => import('./docker/daemon.ts'));

installedShell.register(nodeShell);
installedLayouts.register(imageLayouts);
installedDocker.register(dockerDaemon);
