// The format of kubectl's recordings, and the rules by which outputs are compared. The test and the recorder share them.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { KubectlInvocation } from '#server/kubectl-cluster.ts';

export interface Recording extends KubectlInvocation {
  readonly id: string;
  /** Rules that normalize values which vary between runs. */
  readonly normalize?: readonly Rule[];
  /** Limits the comparison to this part. */
  readonly only?: 'exitCode' | 'firstLine';
  /** For `explain`, whose output is Kubernetes' prose: the SHA-256 of stdout. Its structure is in explain-structure.json. */
  readonly digest?: string;
  readonly exitCode: number;
  readonly stdout?: string;
  readonly stderr?: string;
}

/** Normalizes values that vary between runs, and output in Go's random map order. */
const RULES = {
  klog: (text) => text.replace(/^([EWIF])\d{4} \d\d:\d\d:\d\d\.\d+\s+\d+ (\S+?):\d+\] /gm, '$1 KLOG $2] '),
  difftmp: (text) => text.replace(/\/\S*\/(LIVE|MERGED)-\d+/g, '/TMP/$1').replace(/^((?:---|\+\+\+) \S+)\t.*$/gm, '$1'),
  uid: (text) => text.replace(/\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, 'UID'),
  rv: (text) =>
    text
      .replace(/(resourceVersion"?: ?)"?\d+"?/g, '$1RV')
      .replace(/(provided resource version|current resource version|resourceVersion) "?\(?\d+\)?"?/g, '$1 RV'),
  time: (text) => text.replace(/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z|\w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d \+\d{4}/g, 'TIME'),
  suffix: (text) => text.replace(/(roll-)[a-z0-9]{5}\b/g, '$1XXXXX'),
  sortlines: (text) => text.split('\n').sort().join('\n'),
  sortwords: (text) => text.split(/\s+/).sort().join(' '),
  drain: (text) =>
    text
      .replace(/[[\],;]/g, ' ')
      .split(/\s+/)
      .sort()
      .join(' '),
} satisfies Readonly<Record<string, (text: string) => string>>;
type Rule = keyof typeof RULES;

export function readFixture(name: 'cases' | 'kubeconfig' | 'state'): unknown {
  return JSON.parse(gunzipSync(readFileSync(new URL(`fixtures/${name}.json.gz`, import.meta.url))).toString());
}

export interface Printed {
  readonly exitCode: number | undefined;
  readonly stdout?: string;
  readonly stderr?: string;
}

/** Returns the parts of an output that a recording compares, normalized by its rules. */
export function view({ exitCode, stdout = '', stderr = '' }: Printed, { normalize = [], only }: Recording): Printed {
  const shown = (text: string): string =>
    ['klog' as const, ...normalize].reduce((so, rule) => RULES[rule](so), only === 'firstLine' ? (text.split('\n')[0] ?? '') : text);
  return only === 'exitCode' ? { exitCode } : { exitCode, stdout: shown(stdout), stderr: shown(stderr) };
}

export const digestOf = (text = ''): string => createHash('sha256').update(text).digest('hex');
