import { useTranslation } from 'react-i18next';
import { inputIndexesOf, isShownInConsole, isWaiting, titleOf } from '#app/scenes/story/chapters.ts';
import { isWithinMotion, useClock } from '#app/state/clock.ts';
import { isReading } from '#app/state/mode.ts';
import { useDemo } from '#app/state/demo.ts';
import { type ShownState, useShown } from '#app/state/shown.ts';
import { useWorld } from '#app/state/store.ts';
import { formatCommand, shortenImages } from '#app/terminal/format-command.ts';
import type { UserInput } from '#protocol/index.ts';
import { titleText, useChapters } from '../../actions/demos/chapters.ts';
import styles from './ChapterConsole.module.css';

function lineOf(input: UserInput): string {
  if (input.type === 'kubectl') return `$ ${shortenImages(formatCommand(input))}`;
  if (input.type === 'request') return `${input.http.method} ${input.http.url}`;
  return input.type === 'visit' ? `GET ${input.url}` : `# ${titleText(titleOf(input))}`;
}

/** While a motion plays, a command appears with the cue that sends it. */
function countGivenInputs({ model, snapshot, cue }: ShownState): number {
  if (!snapshot || !isReading()) return Infinity;

  // A step that waits at its beginning has sent nothing yet.
  const hasBegun = useClock.getState().timeMs !== 0;
  const reached = Math.max(model.position + Number(hasBegun), cue?.event.type === 'wait' ? 0 : (cue?.after.model.position ?? 0));
  return model.inputs.filter(({ position }) => position < reached).length;
}

/** A slide draws an output of at most this size in large letters. */
const SHORT = { lines: 3, letters: 320 };

function Printed({ text }: { readonly text: string }): React.JSX.Element {
  const isShort = text.length <= SHORT.letters && text.split('\n').length <= SHORT.lines;
  return (
    <pre data-short={isShort || undefined} data-testid="chapter-output">
      {text}
    </pre>
  );
}

interface ChapterConsoleProps {
  readonly onlyLast?: boolean;
  /** Keeps only its room, because the commands could be the answer to an open question. */
  readonly isEmpty?: boolean;
  /** The room that it keeps for longer output, as far as its greatest height allows. */
  readonly leastHeightPx?: number | undefined;
}

/** The commands and faults of the current chapter and, if the chapter asks for it, what the last one has printed. */
export function ChapterConsole({ onlyLast = false, isEmpty = false, leastHeightPx }: ChapterConsoleProps): React.JSX.Element {
  const { t } = useTranslation('shell');
  const chapters = useChapters();
  const index = useDemo(({ stop }) => (isEmpty ? -1 : (stop?.index ?? -1)));
  const inputs = useWorld(({ model }) => model.inputs);
  const givenCount = useShown(countGivenInputs);

  const own = inputIndexesOf(chapters, index, inputs).flatMap((inputIndex) => {
    const input = inputs[inputIndex]?.input;
    return input && isShownInConsole(input) ? { input, inputIndex } : [];
  });
  const printing = chapters[index]?.mark.read ? own[0] : own.findLast(({ input }) => !isWaiting(input));
  const printed = useWorld(({ model }) => model.outputs.find(({ inputIndex }) => inputIndex === printing?.inputIndex));
  // The output is the last effect of a step.
  const output = useClock((clock) => clock.isRunning || (isReading() && isWithinMotion(clock))) ? undefined : printed;

  return (
    <div
      className={styles['console']}
      style={leastHeightPx ? { minHeight: `min(${leastHeightPx}px, var(--console-share))` } : undefined}
      role="region"
      aria-label={t('panels.terminal')}
      tabIndex={0}
      data-testid="chapter-console"
    >
      {(onlyLast && printing ? [printing] : own).map(({ input, inputIndex }) => (
        <p key={inputIndex} data-ahead={inputIndex >= givenCount || undefined}>
          {lineOf(input)}
        </p>
      ))}
      {chapters[index]?.mark.output && output && <Printed text={(output.stdout + output.stderr).trimEnd()} />}
    </div>
  );
}
