// Collects a container's settings: its variables, its command line, its mounted files, its image's facts and its pod's annotation.
import { WORDPRESS_USER, hasPlaceholderUser } from '#lib/catalog/images/databases.ts';
import { activeEntries } from './active-facts.ts';
import { annotatedCalls } from './annotation.ts';
import { commandEntries } from './command-entries.ts';
import { type Entry, plainName } from './entry.ts';
import { fileEntries } from './file-entries.ts';
import type { FactEntry, ImageFacts } from './image-facts.ts';
import { flattenPlaceholders } from './placeholders.ts';

/** The text in which a setting is written, before any variable is expanded. A reader may add where it is. */
export interface Place {
  readonly text: string;
  /** The line within a text of several lines, counted from 0. */
  readonly line?: number | undefined;
  readonly isSecret?: boolean;
}

export interface Setting<P extends Place = Place> extends Omit<Entry, 'line'> {
  /** `shared` is a variable from `envFrom`, which may be meant for another workload. `image` is a file of the user's project. */
  readonly source: 'variable' | 'shared' | 'command' | 'file' | 'image' | 'annotation';
  /** The setting's own place, then those of the variables that it refers to. */
  readonly places: readonly P[];
}

/** A container as a workload's template describes it, or as it runs. */
export interface ContainerSources<P extends Place = Place> {
  readonly image: string;
  /** The variables that the pod sets, with their final values. */
  readonly variables: ReadonlyMap<string, Setting<P>>;
  /** Returns a variable that the kubelet defines for a Service, such as `DB_SERVICE_HOST`. */
  readonly serviceVariable: (name: string) => string | undefined;
  /** Returns the ports of the Service with this name in the pod's namespace, if there is one. */
  readonly portsOfService?: ((name: string) => readonly number[] | undefined) | undefined;
  /** The command, followed by its arguments. */
  readonly words: readonly P[];
  readonly files: readonly { readonly file: string; readonly place: P }[];
  readonly mountPaths: readonly string[];
  readonly facts: ImageFacts | undefined;
  readonly placeOfFact: (entry: FactEntry) => P;
  /** The value of the pod's `wheelhouse.dev/calls` annotation. */
  readonly annotation: P | undefined;
  /** Leaves a placeholder as it is if its default has another. */
  readonly hasFlatPlaceholders?: boolean | undefined;
  /** Takes the value of `LOG_HOSTNAME=true` for a host. */
  readonly callsSwitches?: boolean | undefined;
}

/** `$(NAME)`, which the kubelet expands in a command. */
const KUBELET_VARIABLE = /\$\(([\w.-]+)\)/g;
/** `$NAME`, `${NAME}`, and a default as in Spring's `${NAME:default}` or the shell's `${NAME:-default}`. */
const SHELL_VARIABLE = /\$(?:(\w+)|\{([\w.-]+)(?::-?([^{}]*))?\})/g;

/** The hosts on the command line of such an image or program go into a certificate. */
const CERTIFICATE_TOOL = /(?:certgen|certbot|mkcert|cfssl|openssl)[^/]*$/;

/** Returns the value of a variable, and adds its places to `places`. */
export function lookUpVariable<P extends Place>(
  { variables, serviceVariable }: Pick<ContainerSources<P>, 'variables' | 'serviceVariable'>,
  name: string,
  places: P[],
): string | undefined {
  const variable = variables.get(name);
  if (variable) places.push(...variable.places);
  return variable?.value ?? serviceVariable(name);
}

function settingOf<P extends Place>(
  sources: ContainerSources<P>,
  { name, value, role, line }: Entry,
  source: Setting['source'],
  own: readonly P[],
): Setting<P> {
  const places = own.map((place, index) => (index === 0 && place.text.includes('\n') ? { ...place, line } : place));
  const lookUp = (variable: string): string | undefined => lookUpVariable(sources, variable, places);

  const given = source === 'command' ? value.replaceAll(KUBELET_VARIABLE, (whole, variable: string) => lookUp(variable) ?? whole) : value;
  const valueOf = (variable: string): string | undefined => lookUp(variable) ?? lookUp(variable.toUpperCase().replaceAll(/[.-]/g, '_'));

  // An image's facts have rules of their own.
  const flat =
    source === 'image' || sources.hasFlatPlaceholders ? given : flattenPlaceholders(given, (variable) => valueOf(variable) !== undefined);
  const expanded = flat.replaceAll(
    SHELL_VARIABLE,
    (whole, bare?: string, braced?: string, fallback?: string) => valueOf(bare ?? braced ?? '') ?? fallback ?? whole,
  );
  return { name, value: expanded, ...(role && { role }), source, places };
}

function commandSettings<P extends Place>(sources: ContainerSources<P>): readonly Setting<P>[] {
  const { image, words } = sources;
  if (CERTIFICATE_TOOL.test(image) || CERTIFICATE_TOOL.test(words[0]?.text ?? '')) return [];

  // An address may be split over two words, as in `nc db 5432`.
  return commandEntries(words.map(({ text }) => text)).flatMap((entry) =>
    entry.word < words.length ? settingOf(sources, entry, 'command', words.slice(entry.word, entry.word + 4)) : [],
  );
}

function withoutOverridden<E extends Entry>(entries: readonly E[], settings: readonly Pick<Setting, 'name'>[]): readonly E[] {
  const overridden = new Set(settings.map(({ name }) => plainName(name)));
  return entries.filter(({ name }) => !overridden.has(plainName(name)));
}

/** Lists the values that a well-known image uses for the variables that are not set. */
function imageDefaults<P extends Place>({ image, variables, mountPaths }: ContainerSources<P>): readonly Setting<never>[] {
  if (!hasPlaceholderUser(image) || mountPaths.some((path) => path.includes('wp-config'))) return [];

  const { variable: name, placeholder: value } = WORDPRESS_USER;
  const isSet = Boolean(variables.get(name)?.value) || variables.has(`${name}_FILE`);
  return isSet ? [] : [{ name, value, source: 'image', places: [] }];
}

/** A variable overrides a mounted file's setting of the same name. These two and the command override the image's. */
export function containerSettings<P extends Place>(sources: ContainerSources<P>): readonly Setting<P>[] {
  const { files, facts, annotation } = sources;
  const isForeign = ({ name, source }: Setting): boolean =>
    source === 'shared' && facts?.foreignVariables?.includes(plainName(name)) === true;
  const variables = [...sources.variables.values()].filter((variable) => !isForeign(variable));
  const ofFiles = files.flatMap(({ file, place }) =>
    withoutOverridden(fileEntries(file, place.text), variables).map((entry) => settingOf(sources, entry, 'file', [place])),
  );
  const ofPod = [...variables, ...commandSettings(sources), ...ofFiles];

  const overrides = { variables: ofPod, words: sources.words.map(({ text }) => text), files: files.map(({ file }) => file) };
  const ofImage = (facts ? activeEntries(facts, overrides) : []).flatMap((entry) =>
    entry.use === 'port' ? [] : settingOf(sources, entry, 'image', [sources.placeOfFact(entry)]),
  );

  const added = annotation
    ? annotatedCalls(annotation.text).added.map((entry) => settingOf(sources, entry, 'annotation', [annotation]))
    : [];
  return [...ofPod, ...ofImage, ...imageDefaults(sources), ...added];
}
