import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useWorld, world } from '../../../state/store.ts';
import type { RequestExplanation } from '../../../sim/apiserver/explanations.ts';
import { READABLE_MS } from './BeatMessages.tsx';
import { Card } from './Card.tsx';
import { useFocus } from './focus.ts';
import { inspectMessage } from './inspect.ts';
import styles from './Stage.module.css';

const STATIONS = [
  'authentication',
  'audit',
  'impersonation',
  'priorityAndFairness',
  'authorization',
  'decode',
  'mutatingAdmission',
  'validation',
  'validatingAdmission',
  'etcd',
] as const;

type Stages = RequestExplanation['stages'];
interface Handled {
  readonly messageId: number;
  readonly stages: Stages;
}
const NONE: Stages = [];

async function requestBehind(markId: number | undefined): Promise<Handled | undefined> {
  if (markId === undefined) return undefined;
  const { request, explanations } = await world.query({ type: 'explain', messageId: markId });
  const stages = explanations.findLast((each): each is RequestExplanation => each.about === 'request')?.stages ?? NONE;
  return request && { messageId: request.messageId, stages };
}

/** The request that this beat belongs to, from its arrival to the last watcher that is told of it, with what its stations have said so far. */
function useRequest(): Handled | undefined {
  const { marks } = useFocus();
  // Faster nobody can read the stations; asking for them would only slow the worker.
  const readable = useWorld((state) => (state.flight?.durationMs ?? 0) >= READABLE_MS);
  const markId = readable ? marks.find(({ from, to }) => from === 'kube-apiserver' || to === 'kube-apiserver')?.id : undefined;
  const [handled, setHandled] = useState<Handled>();
  useEffect(() => {
    let current = true;
    requestBehind(markId).then(
      (found) => {
        if (current) setHandled(found);
      },
      () => undefined,
    );
    return () => {
      current = false;
    };
  }, [markId]);
  return markId === undefined ? undefined : handled;
}

/** The hub: everything passes here, station by station. */
export function ApiServerCard(): React.JSX.Element {
  const { t } = useTranslation('stage');
  const objects = useWorld((state) => state.model.facts.etcd.keys);
  const handled = useRequest();
  const label = useWorld((state) => handled && state.marks.byId(handled.messageId)?.label);
  const stages = handled?.stages ?? NONE;
  const decisive =
    stages.find(({ outcome }) => outcome === 'refused' || outcome === 'waiting') ?? stages.findLast((stage) => stage.outcome === 'changed');
  return (
    <Card
      actor="kube-apiserver"
      title="API server"
      hint={t('apiserver.hint')}
      aside={t('apiserver.objects', { count: objects })}
      asideHint={t('apiserver.objectsHint')}
    >
      <p className={styles['request']}>
        {handled && label ? (
          <button type="button" onClick={() => inspectMessage(handled.messageId)}>
            {label}
          </button>
        ) : (
          t('apiserver.idle')
        )}
      </p>
      <ol className={styles['stations']} aria-label={t('apiserver.stations')}>
        {STATIONS.map((name) => {
          const outcome = stages.find((stage) => stage.stage === name)?.outcome ?? 'idle';
          return (
            <li key={name} data-outcome={outcome} title={`${t(`apiserver.stage.${name}`)} · ${t(`apiserver.outcome.${outcome}`)}`}>
              {t(`apiserver.short.${name}`)}
            </li>
          );
        })}
      </ol>
      {decisive && (
        <p className={styles['quiet']}>{t(`apiserver.note.${noteOf(decisive)}`, { stage: t(`apiserver.stage.${decisive.stage}`) })}</p>
      )}
    </Card>
  );
}

function noteOf({ stage, outcome, code }: Stages[number]): 'missing' | 'refused' | 'waiting' | 'stored' | 'changed' {
  // An answer to a question, not a refusal.
  if (code === 'NotFound') return 'missing';
  if (outcome === 'refused' || outcome === 'waiting') return outcome;
  return stage === 'etcd' ? 'stored' : 'changed';
}
