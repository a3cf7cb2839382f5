// A cluster keeps the behaviour version with which it was made (docs/formats.md). Saved work records it as cluster options.

export const BEHAVIOR_VERSIONS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13] as const;
export type BehaviorVersion = (typeof BEHAVIOR_VERSIONS)[number];

export const CURRENT_BEHAVIOR: BehaviorVersion = 13;
/** The version of a teacher's lesson file that names none. */
export const UNNAMED_LESSON_BEHAVIOR: BehaviorVersion = 3;

export type ClusterOptions = Readonly<Record<string, string | undefined>>;

const VERSION_3 = { 'docker.own-images': 'true', 'processes.entrypoints': 'true', 'network.warm-caches': 'true' };

/** The options that stand for each version. Released pages read these, so they must not change. */
export const VERSION_OPTIONS: Readonly<Record<BehaviorVersion, Readonly<Record<string, string>>>> = {
  1: { 'network.legacy-clients': 'true' },
  2: {},
  3: VERSION_3,
  4: { ...VERSION_3, 'simulation.strict': 'true' },
  5: { ...VERSION_3, 'simulation.strict': 'true', 'simulation.version': '5' },
  6: { ...VERSION_3, 'simulation.strict': 'true', 'simulation.version': '6' },
  7: { ...VERSION_3, 'simulation.strict': 'true', 'simulation.version': '7' },
  8: { ...VERSION_3, 'simulation.strict': 'true', 'simulation.version': '8' },
  9: { ...VERSION_3, 'simulation.strict': 'true', 'simulation.version': '9' },
  10: { ...VERSION_3, 'simulation.strict': 'true', 'simulation.version': '10' },
  11: { ...VERSION_3, 'simulation.strict': 'true', 'simulation.version': '11' },
  12: { ...VERSION_3, 'simulation.strict': 'true', 'simulation.version': '12' },
  13: { ...VERSION_3, 'simulation.strict': 'true', 'simulation.version': '13' },
};

export const CURRENT_OPTIONS = VERSION_OPTIONS[CURRENT_BEHAVIOR];

/** The option that records the versions after 4. */
export const VERSION_NUMBER = 'simulation.version';

const NUMBERED_VERSIONS = new Map<string | undefined, BehaviorVersion>(
  BEHAVIOR_VERSIONS.filter((version) => version > 4).map((version) => [String(version), version]),
);

export function behaviorOf(options: ClusterOptions): BehaviorVersion {
  if (options['network.legacy-clients'] === 'true') return 1;
  if (options['simulation.strict'] === 'true') return NUMBERED_VERSIONS.get(options[VERSION_NUMBER]) ?? 4;
  return options['network.warm-caches'] === undefined ? 2 : 3;
}

/** Versions after 4 are recorded by number, so that this release can refuse them. */
export const isNewerBehavior = (options: Readonly<Record<string, unknown>>): boolean => Number(options[VERSION_NUMBER]) > CURRENT_BEHAVIOR;

export const isVersionOption = (name: string): boolean => Object.hasOwn(VERSION_OPTIONS[CURRENT_BEHAVIOR], name);

export function withBehavior<T extends { readonly options: Readonly<Record<string, string>> }>(config: T, version: BehaviorVersion): T {
  const others = Object.entries(config.options).filter(([name]) => !isVersionOption(name));
  return { ...config, options: { ...Object.fromEntries(others), ...VERSION_OPTIONS[version] } };
}
