// Runs the start-up of an image's default server, which needs no shell.
import type { CatalogueImage } from '../../../catalog/images/catalogue.ts';
import type { ContainerConfig } from '../../wire/cri.ts';
import { hasStockNginxSetup } from './image-files.ts';
import type { ShellHost, ShellRun } from '../../linux/host.ts';
import { StreamedProcess } from '../../linux/streams.ts';
import { isOfficialNginx, startNginx, startServer } from './server-start.ts';
import { bindPorts } from './start-errors.ts';

/** When a server reads its configuration and binds its ports, counted from the start of its container. */
export const SETUP_US = 1_000;

export type ServerStart = Pick<ShellRun, 'end' | 'serving' | 'wanted' | 'files' | 'parts' | 'unsimulated'>;

class DefaultServer extends StreamedProcess {
  get over(): boolean {
    return this.waiting;
  }

  get environment(): ReadonlyMap<string, string> {
    return new Map(this.host.env?.map(({ name, value }) => [name, value]));
  }

  start(image: CatalogueImage, config: ContainerConfig): ServerStart {
    this.nowUs = SETUP_US;
    const exitCode = this.runProgram(image, config);
    const { serving, wanted, parts, unsimulated } = this;
    const end = this.forever || this.waiting ? undefined : { atUs: this.nowUs, exitCode };
    return { end, serving: end ? undefined : serving, wanted, parts, unsimulated, files: this.files.made };
  }

  private runProgram(image: CatalogueImage, config: ContainerConfig): number {
    const words = [...config.command, ...config.args];
    if (!isOfficialNginx(image)) return startServer(image, words, this);
    if (!hasStockNginxSetup(config)) return startNginx(words, this, config.command[0]?.endsWith('entrypoint.sh') ?? true);
    // Skip parsing the stock configuration, because most containers in a large cluster use it.
    const setup = { bound: image.ports };
    const failure = bindPorts(this, 'nginx', setup);
    if (failure === undefined) this.serve(image.ports, undefined, false, setup);
    return failure ?? 0;
  }
}

export function startDefaultServer(image: CatalogueImage, config: ContainerConfig, host: ShellHost): ServerStart {
  return new DefaultServer({ ...host, record: { untilUs: Infinity } }).start(image, config);
}
