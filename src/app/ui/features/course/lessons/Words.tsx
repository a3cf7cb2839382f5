// Renders a lesson's Markdown. HTML stays text, and neither images nor links reach another site.
import { Children, type ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import Markdown, { type Components } from 'react-markdown';
import type { Text } from '#app/lessons/lesson.ts';
import { useIsHidden } from '#app/lessons/state.ts';
import { OPENABLE, PROMPT, RUNNABLE } from '#app/lessons/tools.ts';
import { resolveLink } from '#lib/base/web-address.ts';
import { openInBrowser } from '#app/ui/actions/browser.ts';
import { runLessonCommand } from '#app/ui/actions/lesson-command.ts';
import { Glossed } from '#app/ui/kit/Glossed.tsx';
import { Icon } from '#app/ui/kit/Icon.tsx';
import { usePreferences } from '#app/ui/kit/preferences.ts';
import { Unbroken } from '#app/ui/kit/Unbroken.tsx';
import { useSitePort } from './useSitePort.ts';
import styles from './Lessons.module.css';

interface Parent {
  readonly children?: ReactNode;
}

function Code({ children }: Parent): React.JSX.Element {
  const { t } = useTranslation(['lessons', 'shell']);
  const hasTerminal = !useIsHidden('terminal');
  const text = useSitePort(typeof children === 'string' ? children.trimEnd() : '');
  const url = resolveLink(OPENABLE.exec(text)?.[1] ?? '');
  if (url)
    return (
      <button
        type="button"
        className={styles['command']}
        title={t('shell:browser.open')}
        data-testid="lesson-address"
        onClick={() => openInBrowser(url.href)}
      >
        <Icon name="browser" />
        {text.replace(OPENABLE, '$1')}
      </button>
    );
  if (!hasTerminal || !RUNNABLE.test(text))
    return (
      <code>
        <Unbroken text={text.replace(PROMPT, '')} />
      </code>
    );
  return (
    <button type="button" className={styles['command']} title={t('run')} onClick={() => void runLessonCommand(text)}>
      <Icon name="play" />
      <Unbroken text={text} />
    </button>
  );
}

function plain(children: ReactNode): ReactNode {
  const context = Children.toArray(children)
    .filter((child) => typeof child === 'string')
    .join(' ');
  return Children.map(children, (child) => (typeof child === 'string' ? <Glossed text={child} context={context} /> : child));
}

/** Render blocks as spans, because the text is placed inside a paragraph or a button. */
const block =
  (className: keyof typeof styles, role?: 'list' | 'listitem', render = plain) =>
  ({ children }: Parent): React.JSX.Element => (
    <span className={styles[className]} role={role}>
      {render(children)}
    </span>
  );
const unchanged = (children: ReactNode): ReactNode => children;
const heading = block('heading');

const COMPONENTS: Components = {
  p: block('paragraph'),
  blockquote: block('quote', undefined, unchanged),
  pre: block('codeBlock', undefined, unchanged),
  ul: block('bullets', 'list', unchanged),
  ol: block('numbers', 'list', unchanged),
  li: block('listItem', 'listitem'),
  h1: heading,
  h2: heading,
  h3: heading,
  h4: heading,
  h5: heading,
  h6: heading,
  hr: () => null,
  code: Code,
  img: ({ alt }) => alt,
  a: ({ children, href }) => (
    <>
      {children}
      {href && href !== children && ` (${href})`}
    </>
  ),
};

const unglossed = ({ children }: Parent): ReactNode =>
  Children.map(children, (child) => (typeof child === 'string' ? <Unbroken text={child} /> : child));

function LabelCode({ children }: Parent): React.JSX.Element {
  return <code>{unglossed({ children: typeof children === 'string' ? children.replace(PROMPT, '') : children })}</code>;
}

/** Inside a button, nothing else may be interactive. */
const LABEL_COMPONENTS: Components = { ...COMPONENTS, p: unglossed, li: unglossed, code: LabelCode };

function ReadOnlyCode({ children }: Parent): React.JSX.Element {
  return <LabelCode>{typeof children === 'string' ? children.replace(OPENABLE, '$1') : children}</LabelCode>;
}

const READ_ONLY_COMPONENTS: Components = { ...COMPONENTS, code: ReadOnlyCode };

/** Matches nesting so deep that it could overflow the parser's stack. No lesson needs it. */
const DEEP_NESTING = /^(?:[ \t>*+-]|\d{1,9}[.)]){60}|[*_[]{40}/m;

interface WordsProps {
  readonly text: Text;
  readonly label?: boolean;
  /** Commands and addresses are plain code, not buttons. */
  readonly readOnly?: boolean;
}

export function Words({ text, label = false, readOnly = false }: WordsProps): React.JSX.Element {
  const prose = readOnly ? READ_ONLY_COMPONENTS : COMPONENTS;
  const markdown = text[usePreferences((state) => state.language)];
  return DEEP_NESTING.test(markdown) ? <>{markdown}</> : <Markdown components={label ? LABEL_COMPONENTS : prose}>{markdown}</Markdown>;
}
