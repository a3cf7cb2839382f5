// Derives the commands running in a container from its image and configuration.
import type { CatalogueImage } from '../../../catalog/images/catalogue.ts';
import type { ContainerRecord, RuntimeState } from './state.ts';

/** Process titles for servers whose catalogue entry gives only a name. */
const TITLES: Readonly<Record<string, string>> = {
  pause: '/pause',
  redis: 'redis-server *:6379',
  httpd: 'httpd -DFOREGROUND',
  mongo: 'mongod --bind_ip_all',
  mysql: 'mysqld',
  'hello-app': './hello-app',
};

/** Returns the commands running in a container at a given time, main process first. */
export type CommandsOf = (state: RuntimeState, record: ContainerRecord, image: CatalogueImage, atUs: number) => readonly string[];

/** Returns the commands that are known without evaluating the container's script. */
export const staticCommands: CommandsOf = ({ cores }, { config, plan }, image) => {
  const words = [...config.command, ...config.args];
  const own = image.repository.slice(image.repository.lastIndexOf('/') + 1);
  if (/nginx/.test(own) && plan.listensFromUs < Infinity && config.command.length === 0) {
    const workers = Array.from({ length: cores }, () => 'nginx: worker process');
    return [`nginx: master process ${words.length > 0 ? words.join(' ') : 'nginx -g daemon off;'}`, ...workers];
  }
  return [words.length > 0 ? words.join(' ') : image.kind === 'shell' ? 'sh' : (TITLES[own] ?? own)];
};
