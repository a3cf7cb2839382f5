// Reads and edits single fields of an object's YAML without changing the rest of the text.
import { isMap, isSeq, parseDocument } from 'yaml';
import type { Document } from 'yaml';

type Path = readonly (string | number)[];

/** A request of one container; `value` is empty where it requests nothing. */
export interface RequestField {
  readonly container: string;
  readonly resource: 'cpu' | 'memory';
  readonly path: Path;
  readonly value: string;
}

/** Kubernetes reads YAML 1.1, plus 1.2's octal numbers, so values such as `yes` and `0o14` must be written in quotes. */
const parsed = (text: string): Document | undefined => {
  const document = parseDocument(text, { version: '1.1', compat: 'core' });
  return document.errors.length === 0 && isMap(document.contents) ? document : undefined;
};
const written = (document: Document): string => document.toString({ lineWidth: 0 });
const scalar = (value: unknown): string => (typeof value === 'string' || typeof value === 'number' ? String(value) : '');
const NONE: readonly never[] = [];

/** Returns the requests of each container of a Pod; empty if the text cannot be parsed. */
export function requestFields(text: string): readonly RequestField[] {
  const document = parsed(text);
  const containers = document?.getIn(['spec', 'containers']);
  if (!document || !isSeq(containers)) return NONE;
  return containers.items.flatMap((_, i) =>
    (['cpu', 'memory'] as const).map((resource): RequestField => {
      const path = ['spec', 'containers', i, 'resources', 'requests', resource];
      return { container: scalar(document.getIn(['spec', 'containers', i, 'name'])), resource, path, value: scalar(document.getIn(path)) };
    }),
  );
}

/** Sets the field at `path`. An empty value removes the field. */
export function withField(text: string, path: Path, value: string): string {
  const document = parsed(text);
  if (!document) return text;
  if (value === '') document.deleteIn(path);
  else document.setIn(path, value);
  return written(document);
}
