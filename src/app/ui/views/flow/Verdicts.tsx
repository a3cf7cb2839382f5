// The scheduler's decision about the followed pod, drawn on the nodes.
import i18next from 'i18next';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import picture from '#app/i18n/en/decision.ts';
import type { FoundAttempt, PodDecision } from '#protocol/index.ts';
import type { Scene } from '#app/scenes/flow/scene.ts';
import { inScene, verdictLayoutOf } from '#app/scenes/flow/tile.ts';
import { verdictsOf } from '#app/scenes/flow/verdicts.ts';
import type { NodeVerdict } from '#app/scenes/flow/verdicts.ts';
import { comparedAmount } from '#app/scenes/scheduling/resources.ts';
import { useAnswer } from '../../actions/useAnswer.ts';
import { rejectionText } from '../../diagram/rejection-text.ts';
import { useProgress } from '../../diagram/useProgress.ts';
import { cx } from '../../kit/classNames.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { openDecision, useIsOutcome, useTurn } from './decision.ts';
import { usePodsOn } from './PodList.tsx';
import styles from './Verdicts.module.css';

i18next.addResourceBundle('en', 'scheduling', { picture });

interface VerdictsProps {
  readonly scene: Scene;
  readonly decision: PodDecision;
}

export function Verdicts({ scene, decision }: VerdictsProps): React.ReactNode {
  const found = useAnswer({ type: 'attempt', messageId: decision.messageId }, true)?.found;
  const verdicts = useMemo(() => (found ? verdictsOf(found) : []), [found]);
  return (
    found &&
    verdicts.map((verdict) => (
      <Verdict
        key={verdict.node.name}
        scene={scene}
        decision={decision}
        verdict={verdict}
        requests={found.requests}
        bestScore={found.attempt.total || 1}
      />
    ))
  );
}

interface RequestProps {
  readonly verdict: NodeVerdict;
  readonly requests: FoundAttempt['requests'];
}

function useVerdictText({ result, rejection, measure, siblings, hasMostRoom }: NodeVerdict, winner: string): string {
  const { t } = useTranslation('stage');
  const { t: scheduling } = useTranslation('scheduling');
  const hidesCauses = useViewRules((rules) => rules.hidesCauses);
  if (rejection && hidesCauses) return t('verdict.hidden');
  if (rejection?.collision?.code === 'untoleratedTaint') {
    const { key, value } = rejection.collision.params;
    return t('verdict.taint', { taint: [String(key).replace(/^.*\//, ''), value].filter(Boolean).join('=') });
  }
  if (hasMostRoom) return t('verdict.mostRoom');
  if (siblings[0]) return t('verdict.siblings', { count: siblings.length, app: siblings[0].workload.split('/')[1] });

  const reason = rejection ? rejectionText(rejection, scheduling) : scheduling(`picture.has.${measure}`, { defaultValue: measure });
  return t(`verdict.${result}`, { reason, winner });
}

function Verdict({
  scene,
  decision,
  verdict,
  requests,
  bestScore,
}: VerdictsProps & RequestProps & { readonly bestScore: number }): React.ReactNode {
  const { t } = useTranslation('stage');
  const { node, result, score } = verdict;
  const text = useVerdictText(verdict, decision.node);
  const box = verdictLayoutOf(scene.tile, usePodsOn(node.name).length > 0, useIsOutcome()).verdict;
  const { part = 'pick', span } = useTurn() ?? {};
  const progress = useProgress(span);
  const isSlide = useViewRules((rules) => rules.isSlide);
  const tile = scene.tileOf.get(node.name)?.box;
  if (!tile) return undefined;
  const { x, y } = inScene(box, tile, scene.nearness);
  const isChosen = node.name === decision.node && part === 'pick';
  // A slide explains only the scores that differ for a reason that the picture does not show.
  const explainsPick = part === 'pick' && (!isSlide || score === undefined);
  const hasText = explainsPick || result === 'rejected' || (part !== 'filter' && verdict.siblings.length > 0);
  const isRoomRelevant = !verdict.rejection || verdict.rejection.plugin === 'NodeResourcesFit';
  const sign = result === 'rejected' ? '✕' : isChosen && '✓';
  return (
    <button
      ref={progress}
      type="button"
      className={cx(styles['verdict'], 'nopan')}
      style={{ left: x, top: y, width: box.width, height: box.height, transform: `scale(${1 / scene.nearness})` }}
      title={`${node.name}: ${text}\n${t('verdict.open')}`}
      data-tone={result === 'rejected' ? 'bad' : isChosen ? 'now' : 'soft'}
      data-result={result}
      data-part={part}
      data-touchable
      data-testid={`verdict-${node.name}`}
      onClick={() => openDecision(decision)}
    >
      <span className={styles['rows']}>
        {isRoomRelevant && <Request verdict={verdict} requests={requests} />}
        <span className={styles['result']}>
          {sign} {score !== undefined && part !== 'filter' && <b data-testid="decision-score">{t('verdict.score', { score })}</b>}{' '}
          <span>{hasText ? text : part === 'filter' && result !== 'unchecked' && t('verdict.fits')}</span>
        </span>
        {score !== undefined && <i className={styles['scoreBar']} style={{ width: `${(100 * score) / bestScore}%` }} />}
      </span>
    </button>
  );
}

/** The pod's request beside what the node has already promised, on the scale of the whole node. It shows the scarcer resource. */
function Request({ verdict: { node }, requests }: RequestProps): React.JSX.Element {
  const { t } = useTranslation('stage');
  const resource = requests.memory * node.cpu.free > requests.cpu * node.memory.free ? 'memory' : 'cpu';
  const { free, all } = node[resource];
  const amount = requests[resource];
  const comparison = { resource, request: amount };
  return (
    <span className={styles['request']}>
      {amount > 0 ? t('verdict.request', { amount: comparedAmount(comparison, amount) }) : t('verdict.noRequest')}
      <span className={styles['track']}>
        <i style={{ width: `${(100 * (all - free)) / all}%` }} />
        {amount > 0 && <i style={{ width: `${(100 * Math.min(amount, free)) / all}%` }} data-wanted />}
      </span>
      {t('verdict.free', { amount: comparedAmount(comparison, free) })}
    </span>
  );
}
