// Adds a quick-fix link below a marker's message.
import i18next from 'i18next';
import * as monaco from 'monaco-editor/editor/editor.api.js';
import type { TranslatedMarker } from '#app/advice/files/marker-messages.ts';
import { replaceText } from './replaceText.ts';

interface OfferedFixes {
  /** The model version for which the fixes were computed. */
  readonly version: number;
  readonly marks: readonly TranslatedMarker[];
}

const offered = new WeakMap<monaco.editor.ITextModel, OfferedFixes>();

const waiting = new Set<() => void>();
const LONGEST_WAIT_MS = 2_000;

/** Stores the available fixes for a model's markers. */
export function offerFixes(model: monaco.editor.ITextModel, marks: readonly TranslatedMarker[]): void {
  offered.set(model, { version: model.getVersionId(), marks: marks.filter(({ mended }) => mended !== undefined) });
  for (const resolve of waiting) resolve();
  waiting.clear();
}

/** Resolves once the current text has been validated. Monaco requests a hover only once, even if a marker appears just afterwards. */
export async function whenValidated(model: monaco.editor.ITextModel): Promise<void> {
  if (offered.get(model)?.version === model.getVersionId()) return;
  await new Promise<void>((resolve) => {
    waiting.add(resolve);
    setTimeout(resolve, LONGEST_WAIT_MS);
  });
}

const FIX = 'wheelhouse.fix';

function marksOf(model: monaco.editor.ITextModel | null): readonly TranslatedMarker[] {
  const fixes = model && offered.get(model);
  return fixes && fixes.version === model.getVersionId() ? fixes.marks : [];
}

monaco.editor.registerCommand(FIX, (_, uri: string, index: number) => {
  const model = monaco.editor.getModel(monaco.Uri.parse(uri));
  const mended = marksOf(model)[index]?.mended;
  if (!model || !mended) return;
  replaceText(model, mended());
  // Focus the editor, so that the fix can be undone with the keyboard.
  monaco.editor
    .getEditors()
    .find((editor) => editor.getModel() === model)
    ?.focus();
});

/** Returns a quick-fix link for the marker at a position, if it has a fix. */
export function fixAt(model: monaco.editor.ITextModel, position: monaco.Position): readonly monaco.IMarkdownString[] {
  const index = marksOf(model).findIndex((mark) =>
    new monaco.Range(mark.startLineNumber, mark.startColumn, mark.endLineNumber, mark.endColumn).containsPosition(position),
  );
  if (index < 0) return [];
  const target = encodeURIComponent(JSON.stringify([model.uri.toString(), index]));
  const [text, title] = [i18next.t('slip.mend', { ns: 'advice' }), i18next.t('slip.mendTitle', { ns: 'advice' })];
  return [{ value: `[${text}](command:${FIX}?${target} "${title}")`, isTrusted: true }];
}
