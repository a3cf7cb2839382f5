import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CheckFixAnswer } from '#protocol/diagnosis.ts';
import { hasNameAffix, kustomizedApplyOf } from '#app/project/finding-places.ts';
import { useWorld, world } from '#app/state/store.ts';
import { locateFieldName, withFieldValue } from '#app/scenes/findings/fields.ts';
import { activateFile, fileNamed, flushEdits, setText, useFiles } from '../../actions/files/files.ts';
import { showEditor } from '../../actions/layout.ts';
import { Button } from '../../kit/Button.tsx';
import { noteFixTaken } from '../../actions/hints.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import styles from './Findings.module.css';
import { Replacement } from './Replacement.tsx';
import type { LocatedFinding, Place } from './useLocated.ts';

/** A check runs the simulator, so it waits for a pause in typing. */
const TYPING_MS = 400;

function useCheck(finding: string, name: string, text: string | undefined): CheckFixAnswer | undefined {
  const [checked, setChecked] = useState<{ readonly text: string; readonly answer: CheckFixAnswer }>();
  useEffect(() => {
    if (text === undefined) return undefined;
    const ask = (): void => {
      const command = kustomizedApplyOf({ name, text }, useFiles.getState().files, useWorld.getState().model.inputs);
      void world.query<'checkFix'>({ type: 'checkFix', finding, text, ...(command && { command }) }).then(
        (answer) => setChecked({ text, answer }),
        () => undefined,
      );
    };
    const timer = setTimeout(ask, TYPING_MS);
    return () => clearTimeout(timer);
  }, [finding, name, text]);
  return checked?.text === text ? checked?.answer : undefined;
}

/** Below a refusal, the card has too little room to show its end. */
function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

interface FixProps {
  readonly finding: LocatedFinding;
  readonly place: Required<Pick<Place, 'file' | 'written'>>;
  readonly value: string | number;
  readonly onLeave?: (() => void) | undefined;
}

/** Offers an edit, once it has removed the finding in a copy of the cluster. */
export function Fix({ finding, place: { file, written: field }, value, onLeave }: FixProps): React.JSX.Element | null {
  const { t } = useTranslation('findings');
  const [applied = field] = finding.fields;
  const fixed = hasNameAffix(String(value), applied, field) ? undefined : withFieldValue(file.text, field, value);
  const check = useCheck(finding.id, file.name, fixed);
  const isHint = useViewRules((rules) => rules.countsFixAsHint);
  if (!check?.works) return null;
  const whyDelete = check.isVolumeHeld ? 'releaseFirst' : 'deleteFirst';
  if (fixed === file.text)
    return (
      <output ref={check.deletion ? reveal : undefined} className={styles['changed']} data-testid="finding-changed">
        {t(check.deletion ? whyDelete : 'changed')}{' '}
        {check.deletion && <Replacement deletions={[check.deletion]} file={file} onLeave={onLeave} />}
      </output>
    );
  const edit = ({ currentTarget }: React.MouseEvent): void => {
    // The button is about to disappear.
    currentTarget.closest('details')?.querySelector('summary')?.focus();
    flushEdits();
    const text = withFieldValue(fileNamed(file.name)?.text ?? '', field, value);
    if (text !== undefined) setText(file.id, text);
    activateFile(file.id);
    showEditor();
    noteFixTaken(finding.id);
  };
  const params = finding.cause?.params;
  const shown = String(params && 'meant' in params ? params.meant : value) || '""';
  const isNew = !field.movesToStringData && locateFieldName(file.text, field)?.exact === false;
  const action = isNew ? t('add', { field: field.path.split('.').at(-1), value: shown }) : t('change', { value: shown });
  return (
    <Button small look="primary" data-testid="finding-fix" onClick={edit}>
      <span className={styles['value']}>{isHint ? t('asHint', { action }) : action}</span>
    </Button>
  );
}
