// Runs the start-up of an image's default server, which needs no shell.
import { ENTRYPOINT } from '#lib/catalog/images/catalogue.ts';
import type { CatalogueImage } from '#lib/catalog/images/entry.ts';
import type { ContainerConfig } from '../../wire/cri.ts';
import { NO_MISSING_FILES, missingFiles } from '../../linux/assumed-files.ts';
import type { ShellHost, ShellRun } from '../../linux/host.ts';
import { StreamedProcess } from '../../linux/streams.ts';
import { startServer } from './server-start.ts';
import { serverOf } from './image-software.ts';

/** When a server reads its configuration and binds its ports, counted from the start of its container. */
export const SETUP_US = 1_000;

type DefaultServerRun = Pick<ShellRun, 'end' | 'serving' | 'wanted' | 'files' | 'parts' | 'unsimulated' | 'missing'>;

class DefaultServer extends StreamedProcess {
  get over(): boolean {
    return this.waiting;
  }

  get environment(): ReadonlyMap<string, string> {
    return new Map(this.host.env?.map(({ name, value }) => [name, value]));
  }

  start(image: CatalogueImage, config: ContainerConfig): DefaultServerRun {
    this.nowUs = SETUP_US;
    const words = [...config.command, ...config.args];
    const argv = config.command.length > 0 ? words : [ENTRYPOINT, ...words];
    const exitCode = serverOf(image).run?.(this, config, image) ?? startServer(image, words, this, argv);
    const { serving, wanted, parts, unsimulated } = this;
    const end = this.forever || this.waiting ? undefined : { atUs: this.nowUs, exitCode };
    const missing = end ? missingFiles(this.files, undefined) : NO_MISSING_FILES;
    return { end, serving, wanted, parts, unsimulated, missing, files: this.files.made };
  }
}

export function startDefaultServer(image: CatalogueImage, config: ContainerConfig, host: ShellHost): DefaultServerRun {
  return new DefaultServer({ ...host, record: { untilUs: Infinity } }).start(image, config);
}
