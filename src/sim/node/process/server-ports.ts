// Where a server listens. That a pod names a port does not open it: the program decides, as its flags, a variable or its files say.
import type { CatalogueImage } from '../../../catalog/images/catalogue.ts';
import type { ContainerConfig } from '../../wire/cri.ts';

const PORT_FLAG = /^--?(?:web\.)?(?:http-)?(?:port|listen)(?:-address)?$/;
/** Controllers have several, each with a flag of its own. */
const OTHER_PORT_FLAG = /^--?[\w.-]*(?:port|address|addr|listen|bind)$/;
/** `8080`, `:8080` or `0.0.0.0:8080`. */
const ADDRESS = /^(?:.*:)?(\d+)$/;
/** Configuration that somebody has mounted may say any port: then the pod's word is taken for it. */
const CONFIGURATION = /^\/etc\/|conf|\/etc\//;

/** The values of the flags of that name, as `-flag=value` or in the next word. */
function flagValues({ command, args }: ContainerConfig, name: RegExp): readonly string[] {
  const words = [...command, ...args];
  return words.flatMap((word, i) => {
    const [, flag = '', value = words[i + 1] ?? ''] = /^(--?[^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    return name.test(flag) ? [value] : [];
  });
}

export const flagValue = (config: ContainerConfig, name: RegExp): string | undefined => flagValues(config, name)[0];

/** @param own what the program listens on when nobody tells it otherwise; empty: it is not known */
export function portsOf(image: CatalogueImage, config: ContainerConfig, own = image.ports): readonly number[] {
  const variable = image.portVariable && config.env.find(({ name }) => name === image.portVariable)?.value;
  const [, told] = ADDRESS.exec(flagValue(config, PORT_FLAG) ?? variable ?? '') ?? [];
  if (told !== undefined && !image.bringsPrograms) return [Number(told)];
  const isConfigured = config.mounts.some(
    ({ containerPath }) => CONFIGURATION.test(containerPath) && !containerPath.startsWith('/var/run/secrets/'),
  );
  const ports = own.length === 0 || isConfigured ? [...own, ...config.containerPorts] : own;
  if (!image.bringsPrograms) return ports;
  return [...ports, ...flagValues(config, OTHER_PORT_FLAG).flatMap((text) => ADDRESS.exec(text)?.slice(1).map(Number) ?? [])];
}
