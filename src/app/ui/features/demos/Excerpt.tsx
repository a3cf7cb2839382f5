import { useShownStop } from '#app/state/demo-stop.ts';
import type { ChapterMark } from '#protocol/index.ts';
import { useIsSubject, useViewRules } from '../../actions/useViewRules.ts';
import { EXCERPT_ID, useDemoPanels } from '../../actions/demos/panels.ts';
import { useMediaQuery } from '../../kit/useMediaQuery.ts';
import { ChapterConsole } from './ChapterConsole.tsx';
import styles from './Excerpt.module.css';

const TALL = '(height >= 900px)';
/** More rows than these would leave the picture too little room. Further lines go into a second column. */
const MAX_ROWS = { usual: 4, tall: 10 } as const;

/** Shows a chapter's output at its end, and otherwise its deciding lines. Either could be the answer to an open question. */
export function Excerpt({ mark }: { readonly mark: ChapterMark }): React.ReactNode {
  const { output } = mark;
  const lines = useDemoPanels(({ knobLines }) => knobLines ?? mark.lines ?? '');
  const isSlide = useViewRules((rules) => rules.isSlide);
  const isAsking = useViewRules((rules) => rules.isAsking);
  const isAboutOutput = useIsSubject('output');
  const isTall = useMediaQuery(TALL);
  const isAtEnd = useShownStop(({ stop, hasStepsLeft }) => stop?.phase === 'done' && !hasStepsLeft);

  const showsOutput = output && isAtEnd;
  const hasRoom = isSlide && (isTall || !output);
  const columnCount = Math.ceil(lines.split('\n').length / MAX_ROWS[isTall ? 'tall' : 'usual']);
  const showsLines = lines && hasRoom && !isAsking && columnCount <= 2;
  if (!showsOutput && !showsLines) return null;

  return (
    <div id={EXCERPT_ID} className={styles['excerpt']} data-about-output={isAboutOutput || undefined}>
      {showsLines && (
        <pre style={{ columnCount }} data-testid="demo-lines">
          {lines}
        </pre>
      )}
      {showsOutput && <ChapterConsole onlyLast />}
    </div>
  );
}
