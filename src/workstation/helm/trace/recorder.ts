// Records, while a chart is rendered, which values each action reads and which text it writes.
//
// A map of values is recognised by object identity, wherever a template has passed it.
import { isList, isMap, memberOf, unwrap } from '#lib/go/template/data.ts';
import type { Value, ValueMap } from '#lib/go/template/data.ts';
import type { Origin, Span } from '#lib/go/template/tracer.ts';
import { NO_VALUE, TPL_NAME } from '../render/engine.ts';
import type { ValueTracer } from '../render/engine.ts';
import { includedPieces, piecesOfText, piecesOfYaml } from './pieces.ts';
import type { Piece } from './pieces.ts';
import { childPath, childrenOf, isWithin } from './value-paths.ts';

/** A field that an action asked for in vain. */
export interface Miss {
  readonly span: Span;
  /** The path of the map that lacks the key. Undefined if it is no part of the values. */
  readonly holder: string | undefined;
  readonly key: string;
  readonly otherKeys: readonly string[];
  /** The action should have printed something, and printed nothing. */
  isBlank: boolean;
}

interface Action {
  readonly span: Span;
  /** The paths that it has used, each as deep as it has followed them. */
  readonly paths: string[];
  /** The output of each template that it has run. */
  readonly included: (readonly Piece[])[];
  miss?: Miss;
}

/** The fields of the whole chart, which is the dot at the top of a template. */
export const BUILT_IN_OBJECTS: readonly string[] = ['Values', 'Release', 'Chart', 'Files', 'Capabilities', 'Template'];

const KEYED_FUNCTIONS = new Set(['index', 'get']);
const isCollection = (value: Value): value is ValueMap | readonly Value[] => isMap(value) || isList(value);

export class Recorder implements ValueTracer {
  /** By the name of each template that has run to its end. */
  readonly outputs = new Map<string, readonly Piece[]>();
  readonly misses: Miss[] = [];
  /** The paths that were printed or given to a function, with everything below them. */
  readonly consumed = new Set<string>();
  /** The paths of the maps and lists that were only tested or stored. */
  readonly tested = new Set<string>();

  private readonly paths = new Map<Value, string>();
  private readonly known = new Set<string>();
  private readonly executions: Piece[][] = [];
  private readonly actions: Action[] = [];

  follow(values: ValueMap): void {
    const visit = (value: Value, path: string): void => {
      this.known.add(path);
      if (isCollection(value)) this.paths.set(value, path);
      for (const [key, child] of childrenOf(value)) visit(child, childPath(path, key));
    };
    visit(values, '');
  }

  /** The field that the innermost unfinished action has missed. After an error, that may be its cause. */
  get openMiss(): Miss | undefined {
    return this.actions.at(-1)?.miss;
  }

  private get action(): Action {
    return this.actions.at(-1) as Action;
  }

  beginExecution(): void {
    this.executions.push([]);
  }

  endExecution(name: string): void {
    const pieces = this.executions.pop() ?? [];
    if (this.actions.length > 0) this.action.included.push(pieces);
    else this.outputs.set(name, pieces);
  }

  writeText(span: Span): void {
    this.write(piecesOfText(span));
  }

  beginAction(span: Span): void {
    this.actions.push({ span, paths: [], included: [] });
  }

  currentOrigin(): Origin {
    const { paths, included } = this.action;
    const printed = included.flat().filter(({ text }) => text !== '');
    return [...new Set([...paths, ...printed.flatMap((piece) => piece.paths)])];
  }

  endAction(result: Value, written: string | undefined): Origin {
    const printed = written?.replaceAll(NO_VALUE, '');
    const origin = this.currentOrigin();
    const action = this.actions.pop() as Action;
    const passedOn = printed === undefined ? this.paths.get(result) : undefined;
    for (const path of action.paths) (path === passedOn ? this.tested : this.consumed).add(path);
    if (action.miss) action.miss.isBlank = printed === '' || printed === '""';

    this.write(this.piecesOf(action, printed ?? '', origin));
    return origin;
  }

  load(value: Value, origin: Origin | undefined): void {
    const path = this.paths.get(value);
    this.action.paths.push(...(path === undefined ? (origin ?? []) : [path]));
  }

  readField(holder: Value, key: string): void {
    const { action } = this;
    const path = this.paths.get(holder);
    if (!action.miss && (!isMap(holder) || !Object.hasOwn(holder, key)) && (isMap(holder) || BUILT_IN_OBJECTS.includes(key))) {
      action.miss = { span: action.span, holder: path, key, otherKeys: isMap(holder) ? Object.keys(holder) : [], isBlank: false };
      this.misses.push(action.miss);
    }

    if (path === undefined) this.load(isMap(holder) ? memberOf(holder, key) : undefined, undefined);
    else if (key !== 'AsMap') this.descend(path, key);
  }

  /** Follows `index .Values "a" "b"` as it does `.Values.a.b`. */
  call(name: string, [first, ...keys]: readonly Value[]): void {
    let path = KEYED_FUNCTIONS.has(name) ? this.paths.get(first) : undefined;
    for (const key of keys.map(unwrap)) {
      if (path === undefined || (typeof key !== 'string' && typeof key !== 'number')) return;
      path = this.descend(path, key);
    }
  }

  itemOrigin(holder: Value, key: Value): Origin | undefined {
    const path = this.paths.get(holder);
    return path === undefined ? undefined : [childPath(path, unwrap(key) as string | number)];
  }

  /** Replaces a path that the action has used by one of its children, and returns that. */
  private descend(path: string, key: string | number): string {
    const { paths } = this.action;
    const child = childPath(path, key);
    if (paths.includes(path)) paths.splice(paths.lastIndexOf(path), 1);
    paths.push(child);
    return child;
  }

  private write(pieces: readonly Piece[]): void {
    for (const piece of pieces) this.executions.at(-1)?.push(piece);
  }

  private piecesOf({ span, paths, included }: Action, text: string, origin: Origin): readonly Piece[] {
    const whole: Piece = { text, span, calls: [], isAction: true, paths: origin };
    const inner = included.flat();
    const isInChart = (piece: Piece): boolean => piece.span.source.name !== TPL_NAME;
    const divided = inner.length > 0 && inner.every(isInChart) ? includedPieces({ ...whole, paths }, inner) : undefined;
    if (divided) return divided;

    // The values that an included template has read keep their lines, although its output cannot be told apart.
    const silent = inner
      .filter((piece) => piece.paths.length > 0 && isInChart(piece))
      .map((piece): Piece => ({ ...piece, text: '', calls: [span, ...piece.calls] }));
    const [path] = paths;
    if (path === undefined || paths.length > 1 || !/^\s*(?:- |\S+:\s)/.test(text)) return [...silent, whole];
    return [...silent, ...piecesOfYaml(whole, path, (leaf) => isWithin(leaf, path) && this.known.has(leaf))];
  }
}
