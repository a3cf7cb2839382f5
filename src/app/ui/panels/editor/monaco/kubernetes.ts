// Runs the Kubernetes language services (schema, completion, hover and validation) in a separate worker.
import * as monaco from 'monaco-editor/editor/editor.api.js';
import { configureMonacoYaml, type MonacoYaml, type MonacoYamlOptions } from 'monaco-yaml';
import type { Language } from '#app/i18n/index.ts';
import { useWorld } from '#app/state/store.ts';
import { roleOf } from '#app/project/roles.ts';
import { isGivenToHelm } from '#app/ui/actions/files/chart.ts';
import { fileWithId, useFiles } from '#app/ui/actions/files/files.ts';
import { usePreferences } from '#app/ui/kit/preferences.ts';
import { setSchema } from '#app/advice/files/known-schema.ts';
import { translateMarkers } from '#app/advice/files/marker-messages.ts';
import { loadSchemas } from '#app/advice/files/load-schemas.ts';
import { type ApiSchema, type EditorKind, editorSchema, type FieldTexts } from '#app/advice/files/schema.ts';
import { followCustomKinds } from './customKinds.ts';
import { fixAt, whenValidated, offerFixes } from './fixes.ts';

const SCHEMA_URI = 'wheelhouse://schemas/kubernetes.json';

const LOAD_HOVER_TEXTS: Readonly<Record<Language, () => Promise<FieldTexts>>> = {
  en: async () => (await import('../hover/en.ts')).hoverEn,
  'zh-CN': async () => (await import('../hover/zh-CN.ts')).hoverZhCN,
};

interface ForeignWorkerOptions {
  readonly createData?: unknown;
  readonly host?: Record<string, (...args: unknown[]) => unknown>;
  readonly keepIdleModels?: boolean;
}

/**
 * monaco-yaml requests a worker by module name, which Monaco no longer supports, so pass it a running one. The worker initializes on its
 * first message and reads its settings from the second.
 */
function createYamlWorker<T extends object>(options: ForeignWorkerOptions): monaco.editor.MonacoWebWorker<T> {
  const worker = new Worker(new URL('./yaml.worker.ts', import.meta.url), { type: 'module', name: 'yaml' });
  worker.postMessage('ignore');
  worker.postMessage(options.createData);
  return monaco.editor.createWebWorker<T>({
    worker,
    ...(options.host && { host: options.host }),
    keepIdleModels: options.keepIdleModels ?? false,
  });
}

/** The link to the schema file is of no use to the user. */
const SOURCE_LINE = /\n*Source: \[[^\]]*\]\([^)]*\)\s*$/;

const ONLY_TITLE = /^#### [^\n]*$/;

/**
 * Registers hovers with quick fixes and field descriptions. They appear only over words, omit the schema's source line, and are suppressed
 * if they hold only a title.
 */
function registerHover(selector: monaco.languages.LanguageSelector, provider: monaco.languages.HoverProvider): monaco.IDisposable {
  return monaco.languages.registerHoverProvider(selector, {
    provideHover: async (model, position, token, context) => {
      const hover = model.getWordAtPosition(position) && (await provider.provideHover(model, position, token, context));
      await whenValidated(model);
      const fixes = fixAt(model, position);
      const contents = (hover?.contents ?? []).map((part) => ({ ...part, value: part.value.replace(SOURCE_LINE, '') }));
      const told = contents.every((part) => ONLY_TITLE.test(part.value.trim())) ? [] : contents;
      return { ...hover, contents: [...fixes, ...told] };
    },
  });
}

/**
 * Marks suggestions that have no placeholders as plain text. Monaco never treats a snippet as already typed, so Enter after a complete
 * value would accept it again instead of starting a new line.
 */
function registerCompletion(
  selector: monaco.languages.LanguageSelector,
  provider: monaco.languages.CompletionItemProvider,
): monaco.IDisposable {
  return monaco.languages.registerCompletionItemProvider(selector, {
    ...provider,
    provideCompletionItems: async (model, position, context, token) => {
      const list = await provider.provideCompletionItems(model, position, context, token);
      return (
        list && {
          ...list,
          suggestions: list.suggestions.map((item) => (/[$\\]/.test(item.insertText) ? item : { ...item, insertTextRules: undefined })),
        }
      );
    },
  });
}

/** The desired configuration of the language services. */
interface ServiceConfiguration {
  readonly schemas: Readonly<Record<string, ApiSchema>>;
  readonly language: Language;
  readonly custom: readonly EditorKind[];
}

/** The schema and the advice suit only manifests. A model's path is `/ID/NAME`. */
function isManifest({ uri }: monaco.editor.ITextModel): boolean {
  const file = fileWithId(uri.path.split('/')[1] ?? '');
  if (file === undefined) return true;
  return roleOf(file, useFiles.getState().files) === 'manifest' && !isGivenToHelm(file.name, useWorld.getState().model.inputs);
}

function setMarks(model: monaco.editor.ITextModel, owner: string, marks: monaco.editor.IMarkerData[]): void {
  const worded = isManifest(model) ? translateMarkers(marks, () => model.getValue()) : [];
  offerFixes(model, worded);
  monaco.editor.setModelMarkers(model, owner, [...worded]);
}

const monacoForYaml = {
  ...monaco,
  editor: { ...monaco.editor, createWebWorker: createYamlWorker, setModelMarkers: setMarks },
  languages: { ...monaco.languages, registerHoverProvider: registerHover, registerCompletionItemProvider: registerCompletion },
};

let services: MonacoYaml | undefined;

async function configure(wanted: () => ServiceConfiguration): Promise<void> {
  const texts = await LOAD_HOVER_TEXTS[wanted().language]();
  const schema = editorSchema(wanted().schemas, texts, wanted().custom);
  setSchema(schema);
  const options: MonacoYamlOptions = {
    schemas: [{ uri: SCHEMA_URI, fileMatch: ['**/*'], schema }],
    isKubernetes: true,
    hoverAnchor: false,
    yamlVersion: '1.2',
  };
  if (services === undefined) services = configureMonacoYaml(monacoForYaml, options);
  else await services.update(options);
}

/** Starts the language services, and updates them when the UI language or the cluster's custom resources change. */
export async function startKubernetesServices(): Promise<void> {
  let wanted: ServiceConfiguration = { schemas: await loadSchemas(), language: usePreferences.getState().language, custom: [] };
  const want = (change: Partial<ServiceConfiguration>): void => {
    wanted = { ...wanted, ...change };
    void configure(() => wanted);
  };
  usePreferences.subscribe(({ language }, before) => {
    if (language !== before.language) want({ language });
  });
  want({});
  followCustomKinds((custom) => want({ custom }));
}
