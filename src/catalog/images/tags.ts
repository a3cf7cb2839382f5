// Decides whether a tag can exist, from the way projects name their tags.
import type { CatalogueImage } from './catalogue.ts';
import { closest, isNonexistentName } from './mistakes.ts';

type Ceiling = readonly [major: number, minor?: number];

/**
 * The highest plausible version of popular images, with room for future releases. The minor version is limited only for projects that
 * release by incrementing it.
 */
const CEILINGS: Readonly<Record<string, Ceiling>> = {
  nginx: [1, 31],
  'nginx-unprivileged': [1, 31],
  httpd: [2, 6],
  caddy: [3],
  traefik: [4],
  haproxy: [4],
  redis: [9],
  memcached: [1, 7],
  postgres: [20],
  mysql: [27],
  mariadb: [14],
  mongo: [9],
  rabbitmq: [5],
  wordpress: [8],
  tomcat: [12],
  registry: [3],
  busybox: [1, 39],
  alpine: [3, 26],
  debian: [14],
  ubuntu: [27],
  centos: [8],
  python: [3, 16],
  node: [28],
  golang: [1, 29],
  php: [9],
  perl: [5, 46],
  ruby: [4],
};

/** Distributions, channels and build flavours. A version may follow each: `alpine3.20`, `jdk8`. */
const VARIANTS = [
  'latest stable mainline lts current edge rolling devel testing unstable sid rc beta alpha slim alpine debian ubuntu centos ubi oracle',
  'oraclelinux forky trixie bookworm bullseye buster stretch jessie wheezy resolute noble jammy focal bionic xenial trusty glibc musl uclibc',
  'perl otel apache fpm cli zts php jdk jre openjdk temurin corretto management builder threaded onbuild linux nanoserver windowsservercore',
].flatMap((line) => line.split(' '));
const VARIANT_SET = new Set(VARIANTS);

const VERSION = /^(v?)(\d+(?:\.\d+)*)/;
/** `99`, `9.9.9`, `1.999`. */
const PLACEHOLDER_VERSION = /^v?(?:9{2,}(?!\w)|9\.9\.9(?!\d)|(?:\d+\.)+9{3,}(?!\d))/;
/** Official images are also tagged with their build date. */
const DATE = /^20\d{6}$/;

const wordOf = (part: string): string => part.replace(/[\d._]+$/, '');

/** Reports whether a tag is deliberately fake, regardless of the image. */
export function isPlaceholderTag(tag: string): boolean {
  return PLACEHOLDER_VERSION.test(tag) || isNonexistentName(tag) || (tag.length > 4 && closest(tag, ['latest']) !== undefined);
}

/** Reports whether a registry can have this tag of a catalogue image. */
export function tagCanExist(image: CatalogueImage, tag: string): boolean {
  if (tag === '') return true;
  if (isPlaceholderTag(tag)) return false;
  const name = /^docker\.io\/(?:library|nginxinc)\/(.+)$/.exec(image.repository)?.[1] ?? '';
  const ceiling = Object.hasOwn(CEILINGS, name) ? CEILINGS[name] : undefined;
  const [, prefix, version] = VERSION.exec(tag) ?? [];
  if (ceiling && version !== undefined && (exceeds(version, ceiling) || (prefix === 'v' && name !== 'traefik'))) return false;
  if (correctTag(tag) !== undefined && name !== '') return false;
  if (image.tags.test(tag)) return true;
  if (image.hasOnlyListedTags) return false;
  if (name === '') return true;
  const words = tag.split('-').map(wordOf);
  if (name.startsWith('nginx')) return image.tags.test(version ?? 'latest') && words.every((word) => word === '' || VARIANT_SET.has(word));
  return version !== undefined || VARIANT_SET.has(words[0] ?? '');
}

function exceeds(version: string, [maxMajor, maxMinor = Infinity]: Ceiling): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  return !DATE.test(version) && (major > maxMajor || minor >= 99 || (major === maxMajor && minor > maxMinor));
}

/** Corrects misspelt words in a tag: `lastest`, `1.27-alpin`. Returns undefined if there are none. */
export function correctTag(tag: string): string | undefined {
  const corrected = tag.replaceAll(/[a-z]{4,}/g, (word) => (VARIANT_SET.has(word) ? word : (closest(word, VARIANTS) ?? word)));
  return corrected === tag ? undefined : corrected;
}
