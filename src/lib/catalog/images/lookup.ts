// Resolves an image name to a catalogue image, a stand-in or a mistake, when stand-ins are enabled.
import { memoize } from '#lib/base/memoize.ts';
import { CATALOGUE } from './catalogue.ts';
import type { CatalogueImage } from './entry.ts';
import { currentRepository, findRepository } from './aliases.ts';
import { possibleOriginals, upstreamRepository } from './mirrors.ts';
import { closest, isNonexistentName } from './mistakes.ts';
import { OTHER_OFFICIAL_IMAGES } from './official.ts';
import { isOfficial, lastPartOf, parseImage, registryOf, shortName } from './reference.ts';
import type { ImageReference } from './reference.ts';
import { correctTag, isPlaceholderTag, tagCanExist } from './tags.ts';

export interface ImageMistake {
  /** `official`: a name without a namespace that is not one of Docker's official images. */
  readonly mistake: 'format' | 'typo' | 'official' | 'name' | 'tag';
  /** The reference that was probably meant. */
  readonly suggestion?: string;
  /** The name is near a known one, but its publisher has images that the catalogue lacks. */
  readonly mayExist?: boolean;
}

const OWN_REGISTRY = 'wheelhouse.dev';
const KNOWN = [...CATALOGUE.map(({ repository }) => repository), ...OTHER_OFFICIAL_IMAGES];
/** Looks up an image. Memoised, because the search for near misses reads the whole catalogue. */
export const lookUpImage = memoize((name: string): CatalogueImage | ImageMistake => {
  const reference = parseImage(name);
  return typeof reference === 'string' ? formatMistake(name) : lookUp(reference);
});

function formatMistake(name: string): ImageMistake {
  // NFKC turns the full-width colon of a Chinese keyboard into an ASCII one.
  const suggestion = name.normalize('NFKC').toLowerCase().replaceAll(/\s/g, '').replace(/:$/, '');
  return { mistake: 'format', ...(typeof parseImage(suggestion) !== 'string' && { suggestion }) };
}

function lookUp(reference: ImageReference): CatalogueImage | ImageMistake {
  const { tag } = reference;
  const repository = upstreamRepository(reference.repository);
  const known = findRepository(reference.repository) ?? findRepository(repository);
  if (known) return tagCanExist(known, tag) ? known : tagMistake(reference);
  if (isNonexistentName(repository)) return { mistake: 'name' };
  const mistake = nameMistake(reference, currentRepository(repository));
  if (mistake) return mistake;
  if (isPlaceholderTag(tag)) return tagMistake(reference);
  const original = possibleOriginals(repository)
    .map(findRepository)
    .find((image) => image && tagCanExist(image, tag));
  return original ?? standIn(repository);
}

function tagMistake({ repository, tag }: ImageReference): ImageMistake {
  const corrected = correctTag(tag);
  return { mistake: 'tag', ...(corrected !== undefined && { suggestion: `${shortName(repository)}:${corrected}` }) };
}

function nameMistake({ repository: written, tag }: ImageReference, repository: string): ImageMistake | undefined {
  if (OTHER_OFFICIAL_IMAGES.includes(repository)) return undefined;
  // An unknown official name fails anyway, so a looser match is safe.
  const isOfficialName = isOfficial(repository);
  const meant = closest(repository, KNOWN, isOfficialName && shortName(repository).length > 5 ? 2 : 1);
  if (meant === undefined) return isOfficialName ? { mistake: 'official' } : undefined;
  const suggested = shortName(keepMirror(written, repository, meant));
  const suggestion = tag === '' || tag === 'latest' ? suggested : `${suggested}:${tag}`;

  // All official images are listed, and so are those of Wheelhouse. A misspelt registry has no images at all.
  const registry = registryOf(repository);
  const isListWhole = isOfficialName || registry === OWN_REGISTRY || !KNOWN.some((each) => registryOf(each) === registry);
  return { mistake: 'typo', suggestion, ...(!isListWhole && !isPlaceholderTag(tag) && { mayExist: true }) };
}

/** Keeps the registry that the user wrote if only the last part of the name is wrong. */
function keepMirror(written: string, upstream: string, meant: string): string {
  const folderOf = (repository: string): string => repository.slice(0, repository.lastIndexOf('/') + 1);
  return folderOf(upstream) === folderOf(meant) ? folderOf(written) + meant.slice(folderOf(meant).length) : meant;
}

/** Returns the software of the first entry that an unknown image is named after, such as `nginx` for `astudent/nginx:v1`. */
function softwareOfNamesake(name: string): string | undefined {
  const path = `/${name.replace(/[:@][^/]*$/, '')}`;
  const found = CATALOGUE.find(({ software, repository, namesake = lastPartOf(repository) }) => software && path.endsWith(`/${namesake}`));
  return found?.software ?? (lastPartOf(name).includes('nginx') ? 'nginx-processes' : undefined);
}

/** Creates the entry for a small web server that replaces an unknown image. */
export const standIn = memoize((repository: string): CatalogueImage => {
  const software = softwareOfNamesake(repository);
  return {
    repository,
    tags: /^/,
    sizeBytes: 30_000_000,
    kind: 'server',
    entrypoint: false,
    ports: [],
    startMs: 300,
    memoryMi: 8,
    stop: { exitCode: 0, afterMs: 80 },
    bringsPrograms: true,
    isStandIn: true,
    ...(software !== undefined && { software }),
  };
});
