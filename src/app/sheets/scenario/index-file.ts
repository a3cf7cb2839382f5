// Reads the index.json of a Killercoda scenario. Its `verify` scripts are left out, because sheets are not marked.
import { isObject } from '#lib/base/is-object.ts';

/** The introduction, a step or the closing page. Its paths are relative to the scenario's folder. */
export interface Page {
  readonly title: string;
  readonly text: string | undefined;
  /** The script that runs unseen when the page opens. */
  readonly background: string | undefined;
  /** The script that is typed into the reader's own shell. */
  readonly foreground: string | undefined;
}

export interface Asset {
  /** A path in the folder `assets`, or a pattern such as `*.yaml`. */
  readonly file: string;
  /** The folder to which it is copied. */
  readonly target: string;
}

export interface ScenarioIndex {
  readonly title: string;
  readonly pages: readonly Page[];
  readonly assets: readonly Asset[];
}

const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> => (isObject(value) ? value : {});
const itemsOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const lineOf = (value: unknown): string | undefined => (typeof value === 'string' && value.replaceAll(/\s/g, ' ').trim()) || undefined;

/** Katacoda, from which many scenarios came, calls the scripts `courseData` and `code`. */
function pageOf(value: unknown): Page {
  const { title, text, background, courseData, foreground, code } = fieldsOf(value);
  return {
    title: lineOf(title) ?? '',
    text: lineOf(text),
    background: lineOf(background ?? courseData),
    foreground: lineOf(foreground ?? code),
  };
}

function assetOf(value: unknown): readonly Asset[] {
  const fields = fieldsOf(value);
  const file = lineOf(fields['file']);
  return file === undefined ? [] : [{ file, target: lineOf(fields['target']) ?? '~' }];
}

/** Returns the JSON parser's message if the text has a mistake. */
export function readScenarioIndex(json: string): ScenarioIndex | { readonly error: string } {
  try {
    const { title, details } = fieldsOf(JSON.parse(json));
    const { intro, steps, finish, assets } = fieldsOf(details);
    return {
      title: lineOf(title) ?? '',
      pages: [intro, ...itemsOf(steps), finish].filter(isObject).map(pageOf),
      // The reader's terminal is on the first host.
      assets: itemsOf(fieldsOf(assets)['host01']).flatMap(assetOf),
    };
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return { error: error.message };
  }
}
