// Checks the shape of a Compose file. No command runs it, but its builds say which folder each image comes from.
import { isNode, parseAllDocuments } from 'yaml';
import type { Json } from '#lib/base/json.ts';
import { type GoType, type Mismatch, fieldPath, strings, struct, unmarshal } from '#lib/go/unmarshal.ts';
import type { FieldProblem, FileText } from '#protocol/index.ts';
import { documentsIn } from './images/builds.ts';
import { hasComposeName } from './roles.ts';

const LIST: GoType = { name: 'list', form: 'list' };
const MAP = struct('map');

/** Leaves out the fields that take several forms, such as `environment` and `command`. */
const SERVICE = struct('service', {
  ...strings('image', 'container_name', 'restart'),
  build: struct('build', strings('context', 'dockerfile')),
  ports: LIST,
  expose: LIST,
  volumes: LIST,
  healthcheck: MAP,
  deploy: MAP,
});

const COMPOSE = struct('project', { services: { ...MAP, item: SERVICE }, networks: MAP, volumes: MAP });

/** `build: ./api` stands for `build: {context: ./api}`. */
const isShortBuild = ({ type, found }: Mismatch): boolean => type === 'build' && found === 'string';

/** Returns the first problem of a file. Other tools also have `services`, so the file must be named for Compose. */
export function findComposeProblem({ name, text }: FileText): FieldProblem | undefined {
  const [document] = hasComposeName(name) ? parseAllDocuments(text, { logLevel: 'silent', merge: true }) : [];
  if (!document) return undefined;

  const problem = { file: name, document: 0, object: '', field: '', message: '', line: 0, column: 0 };
  const [error] = document.errors;
  if (error) return { ...problem, message: `yaml: ${error.code}`, line: error.linePos?.[0].line ?? 1 };

  const mismatch = unmarshal((documentsIn(text)[0] ?? null) as Json, COMPOSE).mismatches.find((each) => {
    // A value after `!reset` is ignored.
    const node = document.getIn(each.path, true);
    return 'expected' in each.fault && !isShortBuild(each) && !(isNode(node) && node.tag === '!reset');
  });
  return mismatch && { ...problem, field: fieldPath(mismatch.path), shape: mismatch.fault };
}
