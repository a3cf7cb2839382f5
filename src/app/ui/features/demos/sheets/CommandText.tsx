// A sheet's command, with the names of this cluster in the places of the author's.
import { Fragment, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { FittedCommand, Piece } from '#app/sheets/fit/fit.ts';
import type { Command, Step } from '#app/sheets/sheet.ts';
import { useWorld } from '#app/state/store.ts';
import { chooseSubstitute, currentSheet, usePlaying } from '../../../actions/sheets/current.ts';
import { fitToCluster } from '../../../actions/sheets/run.ts';
import { Menu, MenuChoices } from '../../../kit/Menu.tsx';
import styles from './CommandText.module.css';

/** Fits a command to the cluster whenever its objects change. Undefined without a command, and until the first answer. */
export function useFitted(step: Step<Command> | undefined): FittedCommand | undefined {
  const [answer, setAnswer] = useState<{ readonly step: Step; readonly fitted: FittedCommand }>();
  const chosen = usePlaying((state) => step && state.chosen);
  const revision = useWorld(({ model, status, playing }) => (step && status === 'ready' ? (playing ? -1 : model.position) : undefined));

  useEffect(() => {
    const open = currentSheet();
    if (!step || !open || revision === undefined) return undefined;

    let isCurrent = true;
    // The command stays as written if the query fails, and running it reports a dead worker.
    fitToCluster(open, step).then(
      (fitted) => isCurrent && setAnswer({ step, fitted }),
      () => undefined,
    );
    return () => {
      isCurrent = false;
    };
  }, [step, chosen, revision]);
  return step && answer?.step === step ? answer.fitted : undefined;
}

function Substituted({ text, substitution }: Required<Piece>): React.JSX.Element {
  const { t } = useTranslation('sheets');
  const { from, choices, offer } = substitution;
  const [choice] = choices;
  if (choice === undefined) return <mark className={styles['unfilled']}>{from}</mark>;
  if (offer !== undefined)
    return (
      <>
        {from}{' '}
        <button type="button" className={styles['offer']} data-testid="sheet-offer" onClick={() => chooseSubstitute(from, offer)}>
          {t('offerPod', { pod: offer })}
        </button>
      </>
    );

  const trigger = (
    <button type="button" className={styles['choice']} aria-label={t('inPlaceOf', { choice, from })} data-testid="sheet-substitute">
      {text}
    </button>
  );
  return (
    <>
      <del className={styles['replaced']}>{from}</del>
      {choices.length === 1 ? (
        <ins className={styles['choice']} data-testid="sheet-substitute">
          {text}
        </ins>
      ) : (
        <Menu trigger={trigger}>
          <MenuChoices
            value={choice}
            options={choices.map((value) => ({ value, label: value }))}
            onChoose={(value) => chooseSubstitute(from, value)}
          />
        </Menu>
      )}
    </>
  );
}

export function CommandText({ pieces }: { readonly pieces: readonly Piece[] }): React.JSX.Element[] {
  return pieces.map(({ text, substitution }, index) => (
    <Fragment key={index}>{substitution ? <Substituted text={text} substitution={substitution} /> : text}</Fragment>
  ));
}
