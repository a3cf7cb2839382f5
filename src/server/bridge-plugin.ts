// The development server's bridge: `kubectl --server http://127.0.0.1:5173/cluster` reaches the cluster in the open page.
import type { Plugin } from 'vite';
import type * as bridgeModule from './bridge.ts';
import { BRIDGE_PREFIX, isLocalRequest } from './guard.ts';

/** Loads the bridge on the first request, which keeps the start of the development server fast. */
export function bridge(): Plugin {
  return {
    name: 'cluster-bridge',
    apply: 'serve',
    configureServer(server) {
      let loaded: Promise<bridgeModule.Bridge> | undefined;
      const pages = new Set<bridgeModule.Page>();
      const load = (): Promise<bridgeModule.Bridge> => {
        loaded ??= (server.ssrLoadModule('/src/server/bridge.ts') as Promise<typeof bridgeModule>).then(
          (module) => new module.Bridge(pages),
        );
        return loaded;
      };
      // With --host, pages on other machines connect too. They must neither receive nor answer kubectl's requests.
      const localSockets = new WeakSet<object>();
      server.ws.on('connection', (socket, request) => {
        if (isLocalRequest(request)) localSockets.add(socket);
      });
      server.ws.on('wheelhouse:hello', (_: unknown, page) => {
        if (localSockets.has(page.socket)) pages.add(page);
      });
      server.ws.on('vite:client:disconnect', (_, page) => {
        if (pages.delete(page)) void load().then((found) => found.onPageClosed(page));
      });
      server.ws.on('wheelhouse:answers', (answers: readonly bridgeModule.PageAnswer[], page) => {
        if (pages.has(page)) void load().then((found) => found.deliverResponses(answers));
      });
      server.middlewares.use(
        BRIDGE_PREFIX,
        (request, response, next) => void load().then((found) => found.handle(request, response), next),
      );
      server.httpServer?.on('upgrade', (request, socket, head) => {
        const url = request.url ?? '';
        if (url.startsWith(`${BRIDGE_PREFIX}/`))
          void load().then((found) => found.upgrade(request, url.slice(BRIDGE_PREFIX.length), socket, head));
      });
    },
  };
}
