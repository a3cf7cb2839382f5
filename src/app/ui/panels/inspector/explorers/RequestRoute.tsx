import { useTranslation } from 'react-i18next';
import type { ApiExchangeAnswer } from '#protocol/explorers.ts';
import type { HttpRequest } from '#protocol/index.ts';
import { fittedName, inLetters } from '#app/scenes/diagram/names.ts';
import { PHASES, outcomeOf } from '#app/scenes/flow/stages.ts';
import { ComponentIcon } from '#app/ui/diagram/icons.tsx';
import { OUTCOME_TONES } from '#app/ui/diagram/subject.ts';
import { Icon } from '#app/ui/kit/Icon.tsx';
import styles from './RequestRoute.module.css';

const TOKEN_LETTERS = 10;

interface RouteProps extends Pick<ApiExchangeAnswer, 'stages'> {
  readonly credentials: HttpRequest['credentials'];
}

/** Draws a request's way from its sender through the API server's checks, as far as it got, and the reason if it was refused. */
export function RequestRoute({ credentials: { user, token }, stages }: RouteProps): React.JSX.Element {
  const { t } = useTranslation('explorers');
  const { t: ts } = useTranslation('stage');
  const outcomes = PHASES.map((phase) => outcomeOf(phase, stages));
  const lastReached = outcomes.findLastIndex((outcome) => outcome !== undefined);
  const refusal = outcomes.includes('refused') ? stages.find(({ outcome }) => outcome === 'refused') : undefined;
  const sender = user || (token ? `${t('api.token')} ${fittedName(token, inLetters(TOKEN_LETTERS))}` : t('api.sender.anonymous'));

  return (
    <div className={styles['route']}>
      <p className={styles['sender']} data-testid="api-sender">
        <ComponentIcon component="user" />
        <b>{sender}</b>
      </p>
      <ol className={styles['phases']}>
        {PHASES.map((phase, index) => {
          const outcome = outcomes[index];
          return (
            <li
              key={phase}
              data-outcome={outcome}
              data-reached={index <= lastReached || undefined}
              data-tone={OUTCOME_TONES[outcome ?? '']}
              data-testid={`api-phase-${phase}`}
              title={ts(`apiserver.phase.${phase}`)}
            >
              {outcome && (
                <span role="img" aria-label={ts(`apiserver.outcome.${outcome}`)}>
                  <Icon name={outcome === 'refused' ? 'close' : outcome === 'waiting' ? 'more' : 'check'} size={14} />
                </span>
              )}
              {ts(`apiserver.phaseName.${phase}`)}
              <small>{t(`api.check.${phase}`)}</small>
            </li>
          );
        })}
      </ol>
      {refusal?.params['message'] !== undefined && (
        <p className={styles['reason']} data-testid="api-refusal">
          {refusal.params['message']}
        </p>
      )}
    </div>
  );
}
