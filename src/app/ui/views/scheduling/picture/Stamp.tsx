// The verdict at the foot of a node's card.
import type { TFunction } from 'i18next';
import { useTranslation } from 'react-i18next';
import type { FoundAttempt } from '#protocol/index.ts';
import { shortPodName } from '#app/scenes/diagram/names.ts';
import { comparedAmount, idleRoomOn } from '#app/scenes/scheduling/resources.ts';
import { type DecisionFrame, reservedOn, type SceneNode } from '#app/scenes/scheduling/scene.ts';
import { victimReason, whySpared } from '#app/scenes/scheduling/victims.ts';
import { useIsSubject, useViewRules } from '#app/ui/actions/useViewRules.ts';
import { Row } from '#app/ui/diagram/Card.tsx';
import { rejectionText } from '#app/ui/diagram/rejection-text.ts';
import { Score } from './Score.tsx';
import styles from './Picture.module.css';

interface Verdict {
  readonly tone: 'now' | 'good' | 'bad' | 'warn' | 'soft';
  readonly title: string;
  readonly detail?: React.ReactNode;
}

const MAX_NAMED = 2;

function preemptionVerdict(found: FoundAttempt, node: string, t: TFunction<'scheduling'>): Verdict | undefined {
  const nominated = found.attempt.preemption?.nominated;
  if (nominated?.node !== node) {
    const spared = whySpared(found, node);
    return (
      spared && {
        tone: 'soft',
        title: t('picture.notPreempted'),
        detail: t(`picture.spared.${spared.code}`, { budget: spared.budget ?? '' }),
      }
    );
  }

  const victims = nominated.pods.map(({ name }) => shortPodName(name));
  const names = victims.slice(0, MAX_NAMED).join(', ') + (victims.length > MAX_NAMED ? ` +${victims.length - MAX_NAMED}` : '');
  const { code = 'only', spared = '', budget = '' } = victimReason(found) ?? {};
  const detail = t(`picture.remark.victim.${code}`, { spared: shortPodName(spared.split('/')[1] ?? ''), budget });
  return { tone: 'warn', title: t('picture.preempted', { names }), detail };
}

function rejectionDetail(scene: SceneNode, t: TFunction<'scheduling'>): React.ReactNode {
  const reserved = reservedOn(scene);
  const request = Number(scene.rejection?.collision?.params['wanted']);
  if (reserved) return t('picture.reserved', { amount: comparedAmount({ resource: reserved.resource, request }, reserved.amount) });

  const idle = idleRoomOn(scene);
  if (!idle) return undefined;
  return (
    <>
      {t('picture.requested', { amount: idle.requested })}{' '}
      <span data-testid="decision-used">{t('picture.used', { amount: idle.used })}</span>
    </>
  );
}

function filterVerdict(scene: SceneNode, frame: DecisionFrame | undefined, t: TFunction<'scheduling'>): Verdict | undefined {
  if (scene.rejection) return { tone: 'bad', title: `✕ ${rejectionText(scene.rejection, t)}`, detail: rejectionDetail(scene, t) };
  if (scene.verdict === 'pending') return undefined;

  const isTie = frame?.step.kind === 'result' && frame.found.attempt.tied > 1;
  if (scene.verdict === 'chosen') return { tone: 'now', title: t(isTie ? 'picture.drawn' : 'picture.chosen') };
  return isTie ? { tone: 'soft', title: t('picture.tied') } : { tone: 'good', title: `✓ ${t('picture.passes')}` };
}

/** The part of the scheduler's message that counts this node. */
function Reason({ frame, reason }: { readonly frame: DecisionFrame; readonly reason: string }): React.JSX.Element {
  const count = frame.scene.filter(({ rejection }) => rejection?.reason === reason).length;
  return (
    <code className={styles['reason']} data-testid="decision-reason">
      {count} {reason}
    </code>
  );
}

/** Draws a node's scores, or else what the filters or a preemption say about it. */
export function Stamp({ scene, frame }: { readonly scene: SceneNode; readonly frame: DecisionFrame | undefined }): React.ReactNode {
  const { t } = useTranslation('scheduling');
  // Lessons ask about the plugins by name.
  const namesPlugin = useViewRules(({ driver }) => driver === 'lesson');
  const quotesReason = useIsSubject('#decision-reason');
  const isSlide = useViewRules((rules) => rules.isSlide);
  if (frame && scene.tally?.parts.length) return <Score frame={frame} scene={scene} tally={scene.tally} />;

  const { step, preempting } = frame ?? {};
  const verdict = (preempting && preemptionVerdict(preempting, scene.node.name, t)) ?? filterVerdict(scene, frame, t);
  if (!verdict) return undefined;

  // A slide that compares several reasons has no room for the details of one. Its caption explains a preemption.
  const reasons = new Set(frame?.scene.flatMap(({ rejection }) => rejection?.plugin ?? []));
  const isBrief = isSlide && (preempting !== undefined || reasons.size > 1);
  const detail = !isBrief && (verdict.detail ?? (namesPlugin && scene.rejection?.plugin));
  const isNow = step?.kind === 'filter' && (!scene.rejection || scene.rejection.plugin === step.plugin);
  return (
    <Row className={styles['stamp']} tone={verdict.tone} title={scene.rejection?.plugin} data-subject={isNow ? 'now' : undefined}>
      <b>{verdict.title}</b>
      {quotesReason && frame && scene.rejection ? (
        <Reason frame={frame} reason={scene.rejection.reason} />
      ) : (
        detail && <span>{detail}</span>
      )}
    </Row>
  );
}
