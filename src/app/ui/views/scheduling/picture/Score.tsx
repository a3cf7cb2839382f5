import { useTranslation } from 'react-i18next';
import type { DecisionFrame, SceneNode } from '#app/scenes/scheduling/scene.ts';
import { factsOf } from '#app/scenes/scheduling/score-facts.ts';
import { type Tally, decidingScores } from '#app/scenes/scheduling/scores.ts';
import { useViewRules } from '#app/ui/actions/useViewRules.ts';
import { useViewStepProgress } from '#app/ui/diagram/useProgress.ts';
import styles from './Score.module.css';

interface Props {
  readonly frame: DecisionFrame;
  readonly scene: SceneNode;
  readonly tally: Tally;
}

/** The scores that differ between the nodes: a line of words for each, and one bar in which they are stacked. The longest bar wins. */
export function Score({ frame: { found, step }, scene: { node, verdict }, tally }: Props): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const isSlide = useViewRules((rules) => rules.isSlide);
  const progress = useViewStepProgress();
  const { attempt } = found;
  const isChosen = verdict === 'chosen';
  const isTied = step.kind === 'result' && attempt.tied > 1 && tally.total === attempt.total;
  const facts = tally.parts.map((part) => factsOf(found, node, part));
  // If room alone decides, the bar is as long as its words say.
  const ownPercent = decidingScores(attempt).join() === 'NodeResourcesFit' ? facts[0]?.[0]?.params['percent'] : undefined;

  return (
    <div className={styles['score']} data-testid="decision-score" data-chosen={isChosen || undefined}>
      {(isChosen || isTied) && <b>{t(isTied ? (isChosen ? 'picture.drawn' : 'picture.tied') : 'picture.best')}</b>}
      {tally.parts.map((part, index) => {
        const words = facts[index]?.map(({ code, params }) =>
          t(`picture.fact.${isSlide && code === 'freeCpu' ? 'freeCpuBrief' : code}`, { ...params, defaultValue: code }),
        );
        const text = words?.join(t('picture.factSeparator'));
        return (
          <span key={part.plugin} title={text} data-part={index} data-subject={step.plugin === part.plugin ? 'now' : undefined}>
            {tally.parts.length > 1 && <i />}
            {text}
          </span>
        );
      })}
      <div ref={progress} className={styles['bar']}>
        {tally.parts.map(({ plugin, share }, index) => (
          <i
            key={plugin}
            data-part={index}
            data-grows={step.plugin === plugin || undefined}
            style={{ width: `${ownPercent ?? 100 * share}%` }}
          />
        ))}
      </div>
    </div>
  );
}
