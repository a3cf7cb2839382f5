// Derives the commands running in a container from its image and configuration.
import type { CatalogueImage } from '../../../catalog/images/catalogue.ts';
import type { ContainerRecord, RuntimeState } from './state.ts';
import { defaultShell } from '../process/process.ts';
import { hasRule } from '../../../base/compat/rules.ts';

/** Process titles for servers whose catalogue entry gives only a name. */
const TITLES: Readonly<Record<string, string>> = {
  pause: '/pause',
  redis: 'redis-server *:6379',
  httpd: 'httpd -DFOREGROUND',
  mongo: 'mongod --bind_ip_all',
  mysql: 'mysqld',
  'hello-app': './hello-app',
};

/** The programs that receive a container's arguments, where they are not named like the image. */
const ENTRYPOINTS: Readonly<Record<string, string>> = {
  coredns: '/coredns',
  'kube-proxy': '/usr/local/bin/kube-proxy',
  redis: 'redis-server',
  mongo: 'mongod',
  mysql: 'mysqld',
};

const nameOf = ({ repository }: CatalogueImage): string => repository.slice(repository.lastIndexOf('/') + 1);

/** Returns the words of a container's command line. Empty if it runs the image's default command. */
export function commandLineOf(
  state: RuntimeState,
  { config: { command, args } }: ContainerRecord,
  image: CatalogueImage,
): readonly string[] {
  const [first] = args;
  const goesToEntrypoint = command.length === 0 && first !== undefined && (image.entrypoint || first.startsWith('-'));
  return goesToEntrypoint && image.kind === 'server' && hasRule(state.args.options, 'entrypoints')
    ? [ENTRYPOINTS[nameOf(image)] ?? nameOf(image), ...args]
    : [...command, ...args];
}

/** Returns the commands running in a container at a given time, main process first. */
export type CommandsOf = (state: RuntimeState, record: ContainerRecord, image: CatalogueImage, atUs: number) => readonly string[];

/** Returns the commands that are known without evaluating the container's script. */
export const staticCommands: CommandsOf = (state, record, image) => {
  const { config, plan } = record;
  const words = commandLineOf(state, record, image);
  const own = nameOf(image);
  if (/nginx/.test(own) && plan.listensFromUs < Infinity && config.command.length === 0) {
    const workers = Array.from({ length: state.cores }, () => 'nginx: worker process');
    if (!config.hasGenericImage && words[1] === '-c' && words[0] === '/bin/sh')
      return [words.join(' '), 'nginx: master process nginx', ...workers];
    return [`nginx: master process ${words.length > 0 ? words.join(' ') : 'nginx -g daemon off;'}`, ...workers];
  }
  if (words.length > 0) return [words.join(' ')];
  return image.kind === 'shell' ? ((config.stdin ? defaultShell(image, config) : undefined) ?? ['sh']) : [TITLES[own] ?? own];
};
