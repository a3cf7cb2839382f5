// Environment variables read from a file in a volume (fileKeyRef). The real kubelet reads the file when it creates the container (models
// its util/env). Here the runtime does, because it holds the files.
import type { Context } from '../../kernel/actor.ts';
import type { ContainerConfig, Variable } from '../../wire/cri.ts';
import { Files } from '../../linux/files.ts';
import { NO_FILES } from '../../wire/files.ts';
import type { RuntimeState } from './state.ts';

const AT = '/volume';
/** Matches NAME='value', where the value may span lines, or a line that sets nothing. */
const DECLARATION = /[ \t]*(?:#[^\n]*|([^\s=]+)=(?:'([^']*)'[ \t]*(?:#[^\n]*)?|[ \t][^\n]*))?(?:\n|$)/y;

/** Returns '' if the key is missing, or undefined if a syntax error comes before it. */
function valueIn(text: string, key: string): string | undefined {
  DECLARATION.lastIndex = 0;
  while (DECLARATION.lastIndex < text.length) {
    const found = DECLARATION.exec(text);
    if (!found) return undefined;
    if (found[1] === key) return found[2] ?? '';
  }
  return '';
}

/** Returns the config with its file variables resolved, or the kubelet's error message. */
export function withFileVariables({ volumes }: RuntimeState, config: ContainerConfig, ctx: Context): ContainerConfig | string {
  const { env, fileVariables = [] } = config;
  const found: Variable[] = [];
  for (const { name, volume, path, key, optional, folder } of fileVariables) {
    const mounts = [{ containerPath: AT, volume, subPath: '', readOnly: true, files: NO_FILES }];
    const files = new Files({ mounts, volumes, by: '', startedUnixUs: 0, sinceUs: Infinity, nowUs: ctx.unixUs });
    const text = files.contentOf(`${AT}/${path}`, ctx.unixUs);
    const value = text === undefined ? undefined : valueIn(text, key);
    if (value === undefined) return "couldn't parse env file";
    if (value !== '') found.push({ name, value });
    else if (!optional) return `environment variable key ${JSON.stringify(key)} not found in file ${JSON.stringify(`${folder}/${path}`)}`;
  }
  return found.length === 0 ? config : { ...config, env: [...env, ...found] };
}
