// The OpenAPI documents that the API server serves to `kubectl explain`. They are large, so they are loaded on demand. Loading finishes
// before the first command that may need them runs, so that its timing cannot affect the simulation.
import type { OpenApiSource } from '../sim/apiserver/config.ts';
import type { Command, UserInput } from '../protocol/index.ts';

let loaded: OpenApiSource | undefined;

export const openApi: OpenApiSource = (path, catalog, definitions) => loaded?.(path, catalog, definitions);

/** If the download fails, the API server serves no documents and the page suggests a reload. */
export async function loadDocumentsFor(command: Command): Promise<void> {
  if (loaded || !mayNeedDocuments(command)) return;
  try {
    loaded = (await import('../sim/apiserver/openapi/index.ts')).openApi;
  } catch {
    self.postMessage('missingChunk');
  }
}

function mayNeedDocuments(command: Command): boolean {
  switch (command.type) {
    case 'open':
      return command.session?.inputs.some(({ input }) => inputNeedsDocuments(input)) ?? false;
    case 'input':
      return inputNeedsDocuments(command.input);
    case 'request':
      return command.http.url.startsWith('/openapi/');
    case 'query':
      if (command.query.type === 'apiExchange') return command.query.http.url.startsWith('/openapi/');
      return (command.query.type === 'tryOut' || command.query.type === 'look') && argsNeedDocuments(command.query.args);
    default:
      return false;
  }
}

const inputNeedsDocuments = (input: UserInput): boolean =>
  input.type === 'request' ? input.http.url.startsWith('/openapi/') : input.type === 'kubectl' && argsNeedDocuments(input.args);
const argsNeedDocuments = (args: readonly string[]): boolean => args.some((arg) => arg === 'explain' || arg.includes('/openapi/'));
