// Applies the checks that an image's entrypoint script makes before it starts its server.
import { formatTime } from '#lib/base/time.ts';
import type { CatalogueImage, StartCheck } from '#lib/catalog/images/entry.ts';
import { dateParts } from '../../net/http-text.ts';
import type { ContainerConfig } from '../../wire/cri.ts';

/** The error of a database server that cannot use its data directory. */
export interface DirectoryRefusal {
  /** Another server has locked it; or a volume, or data, is where earlier versions of the image had the directory. */
  readonly reason: 'lock' | 'formerMount' | 'formerData';
  readonly lines: readonly string[];
  readonly exitCode: number;
}

/** Returns the lines that a container logs before it exits, or undefined if its server starts. `hasData`: its data directory is set up. */
export type StartChecker = (image: CatalogueImage, config: ContainerConfig, hasData: boolean) => StartCheck['lines'] | undefined;

function fails({ set = [], unset = [], values = {} }: StartCheck, { env }: ContainerConfig): boolean {
  const valueOf = (name: string): string => env.findLast((variable) => variable.name === name)?.value ?? '';
  return (
    set.every((name) => valueOf(name) !== '') &&
    unset.every((name) => valueOf(name) === '') &&
    Object.entries(values).every(([name, pattern]) => pattern.test(valueOf(name)))
  );
}

function isSkipped({ needsEntrypoint, leavesData }: StartCheck, { volumes = [] }: CatalogueImage, config: ContainerConfig): boolean {
  const [program] = config.command;
  const replacesEntrypoint = program !== undefined && !program.endsWith('docker-entrypoint.sh');
  const findsData = config.attempt > 0 && config.mounts.some(({ containerPath }) => volumes.includes(containerPath));
  return (needsEntrypoint === true && replacesEntrypoint) || (leavesData === true && findsData);
}

export const checkStart: StartChecker = (image, config, hasData) =>
  image.startChecks?.find((check) => fails(check, config) && !(hasData && check.isOfSetUp) && !isSkipped(check, image, config))?.lines;

/** Leaves out the checks that the container's tag does not have yet. */
export function withChecksOfTag(image: CatalogueImage, config: ContainerConfig): CatalogueImage {
  const startChecks = image.startChecks?.filter(({ exceptIn }) => !exceptIn?.test(config.image));
  return startChecks ? { ...image, startChecks } : image;
}

/** Fills in the times of a failed check's lines. */
export function withTimes(lines: StartCheck['lines'], unixUs: number): readonly string[] {
  const timestamp = formatTime(unixUs).replace('T', ' ').replace('Z', '+00:00');
  return lines.map((line) => line.replace('{timestamp}', timestamp).replace('{time}', dateParts(unixUs).time));
}
