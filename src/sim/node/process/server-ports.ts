// The ports that a server listens on. Declaring a containerPort does not open it: the program's flags, variables or files decide.
import type { CatalogueImage } from '../../../catalog/images/catalogue.ts';
import type { ContainerConfig } from '../../wire/cri.ts';

const PORT_FLAG = /^--?(?:web\.)?(?:http-)?(?:port|listen)(?:-address)?$/;
/** Controllers listen on several ports, each with its own flag. */
const OTHER_PORT_FLAG = /^--?[\w.-]*(?:port|address|addr|listen|bind)$/;
/** `8080`, `:8080` or `0.0.0.0:8080`. */
const ADDRESS = /^(?:.*:)?(\d+)$/;
/** A mounted config file may set any port, so the pod's declared ports are trusted. */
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

/** @param own the program's default ports, or empty if unknown */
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
