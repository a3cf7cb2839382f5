// The mounts of `RUN --mount`. Nothing that a command writes to them becomes part of its layer.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import type { BuiltImage } from '../../wire/built-image.ts';
import type { Variable } from '../../wire/cri.ts';
import { NO_FILES, collapseEvents } from '../../wire/files.ts';
import type { Access, FileEvent, Mount } from '../../wire/files.ts';
import { absolute, fileFromStart } from '../../linux/files.ts';
import { findSource } from './build-copy.ts';
import type { Source } from './build-copy.ts';
import { buildError, parseError } from './dockerfile.ts';
import type { Instruction } from './dockerfile.ts';
import { baseName } from './files.ts';
import { splitPair } from './text.ts';

/** The files of the cache mounts, by volume. */
export type Caches = Map<string, readonly FileEvent[]>;
type Options = ReadonlyMap<string, string>;

const CACHE = 'cache:';
const ALIASES: ReadonlyMap<string, string> = new Map(
  Object.entries({ dst: 'target', destination: 'target', src: 'source', readonly: 'ro', readwrite: 'rw' }),
);
/** The simulated options of each type. Builds run one at a time, so `sharing` changes nothing. */
const OPTIONS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    bind: 'source from ro rw',
    cache: 'id sharing ro rw mode uid gid',
    tmpfs: '',
    secret: 'id env required mode uid gid',
    ssh: 'id required mode uid gid',
  }),
);

function optionsOf(instruction: Instruction, text: string): Options {
  const pairs = text.split(',').map(splitPair);
  const options = new Map([['type', 'bind'], ...pairs.map(([key, value]) => [ALIASES.get(key) ?? key, value] as const)]);
  const known = OPTIONS.get(options.get('type') ?? '');
  if (known === undefined) throw parseError(instruction, `unsupported mount type "${options.get('type')}"`);
  const other = [...options.keys()].find((key) => !`type target ${known}`.split(' ').includes(key));
  if (other === undefined) return options;
  throw /^(?:from|source|size)$/.test(other)
    ? buildError(instruction, `${DOES_NOT_SIMULATE} --mount=${text}. Leave it out, or try it on a real machine.`)
    : parseError(instruction, `unexpected key '${other}' in '${text}'`);
}

const mountsOfType = (instruction: Instruction, type: string): readonly Options[] =>
  instruction.mounts.map((text) => optionsOf(instruction, text)).filter((options) => options.get('type') === type);

const isSet = (options: Options, key: string): boolean => options.has(key) && options.get(key) !== 'false';

const accessOf = (options: Options, mode: string): Access => ({
  uid: Number(options.get('uid') ?? 0),
  gid: Number(options.get('gid') ?? 0),
  mode: Number.parseInt(options.get('mode') ?? mode, 8),
});

function targetOf(instruction: Instruction, options: Options, { config }: BuiltImage): string {
  const target = options.get('target');
  if (target === undefined) throw parseError(instruction, 'mount target is missing');
  return absolute(target, config.workingDir);
}

/** Unlike the other mounts, these are part of the step's cache key. */
export function bindMounts(instruction: Instruction, image: BuiltImage, sourceOf: (name: string | undefined) => Source): readonly Mount[] {
  return mountsOfType(instruction, 'bind').map((options, index) => {
    const containerPath = targetOf(instruction, options, image);
    const { entries } = findSource(instruction, options.get('source') ?? '.', sourceOf(options.get('from')));
    const file = entries.find(({ isFile }) => isFile);
    return {
      containerPath,
      volume: `bind-${index}`,
      subPath: file?.path ?? '',
      readOnly: !isSet(options, 'rw'),
      files: (file ? [file] : entries).map(({ path, is, content, access }) => ({ ...fileFromStart(path, content), is, access })),
    };
  });
}

/** Returns the cache and tmpfs mounts. */
export function scratchMounts(instruction: Instruction, image: BuiltImage, caches: Caches): readonly Mount[] {
  return ['cache', 'tmpfs'].flatMap((type) =>
    mountsOfType(instruction, type).map((options): Mount => {
      const containerPath = targetOf(instruction, options, image);
      const volume = `${type}:${options.get('id') ?? containerPath}`;
      const top = accessOf(options, type === 'tmpfs' ? '1777' : '755');
      return { containerPath, volume, subPath: '', readOnly: isSet(options, 'ro'), files: caches.get(volume) ?? NO_FILES, top };
    }),
  );
}

/** Keeps what a step wrote to its cache mounts. */
export function storeCaches(caches: Caches, events: readonly FileEvent[]): void {
  for (const volume of new Set(events.map((event) => event.volume).filter((each) => each.startsWith(CACHE)))) {
    const files = collapseEvents([...(caches.get(volume) ?? []), ...events.filter((event) => event.volume === volume)]);
    caches.set(
      volume,
      files.map((event) => ({ ...event, unixUs: 0 })),
    );
  }
}

/** Returns the files and variables that hold a step's secrets. One that was not given is left out, unless it is required. */
export function secretsFor(
  instruction: Instruction,
  image: BuiltImage,
  secrets: readonly Variable[],
): { readonly mounts: readonly Mount[]; readonly env: readonly Variable[] } {
  const given = mountsOfType(instruction, 'secret').flatMap((options) => {
    const id = options.get('id') ?? baseName(options.get('target') ?? '');
    const value = secrets.findLast(({ name }) => name === id)?.value;
    if (value === undefined && isSet(options, 'required')) throw buildError(instruction, `secret ${id}: not found`);
    return value === undefined ? [] : [{ options, id, value }];
  });
  const mounts = given
    .filter(({ options }) => options.has('target') || !options.has('env'))
    .map(({ options, id, value }) => ({
      containerPath: absolute(options.get('target') ?? `/run/secrets/${id}`, image.config.workingDir),
      volume: `secret:${id}`,
      subPath: 'secret',
      readOnly: true,
      files: [{ ...fileFromStart('secret', value), access: accessOf(options, '400') }],
    }));
  return { mounts, env: given.flatMap(({ options, value }) => (options.has('env') ? [{ name: options.get('env') ?? '', value }] : [])) };
}
