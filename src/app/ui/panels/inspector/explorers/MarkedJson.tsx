import { type ReactNode, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { jsonSections } from '#app/scenes/explorers/json-sections.ts';
import styles from './Explorers.module.css';

/** Scrollable text that the keyboard can reach. */
export function Code({
  text,
  label,
  testId,
}: {
  readonly text: ReactNode;
  readonly label: string;
  readonly testId?: string;
}): React.JSX.Element {
  return (
    <pre className={styles['code']} role="group" tabIndex={0} aria-label={label} data-testid={testId}>
      {text}
    </pre>
  );
}

/** Marks the named fields among those directly below a section's own, such as `  "replicas": 3,` below `"spec": {`. */
function withMarks(text: string, names: readonly string[]): ReactNode {
  if (names.length === 0) return text;

  return text.split(/(?<=^ {2})(".*[^,{[\n])(?=,?$)/m).map((piece, index) => {
    const isMarked = index % 2 === 1 && names.some((name) => piece.startsWith(`${JSON.stringify(name)}:`));
    return isMarked ? <mark key={piece}>{piece}</mark> : piece;
  });
}

interface JsonProps {
  readonly value: unknown;
  /** The names of the fields to emphasise. */
  readonly marked: readonly string[];
}

/** An object's JSON, divided into kind, metadata, spec and status. */
export function MarkedJson({ value, marked }: JsonProps): React.JSX.Element {
  const { t } = useTranslation('explorers');
  const sections = useMemo(() => jsonSections(value) ?? [{ part: 'other', text: JSON.stringify(value, null, 2) } as const], [value]);
  return (
    <div className={styles['json']}>
      {sections.map(({ part, text }) => (
        <div key={part} data-part={part} data-testid={`json-${part}`}>
          {part !== 'other' && (
            <p>
              <b>{part}</b> {t(`json.${part}`)}
            </p>
          )}
          <Code text={withMarks(text, marked)} label={t(`json.${part}`)} />
        </div>
      ))}
    </div>
  );
}
