import { useTranslation } from 'react-i18next';
import { isSystemNamespace } from '#lib/kubernetes/workload.ts';
import type { SessionInput } from '#protocol/index.ts';
import { isEmbedded } from '#app/state/embed.ts';
import { type WorldState, useWorld } from '#app/state/store.ts';
import { useViews } from '#app/state/views.ts';
import { useAnswers } from '../../actions/files/answers.ts';
import { useActivity } from '../../actions/layout.ts';
import { isDeployment } from '../../actions/screen/tiers.ts';
import { offerTrials } from '../../actions/trials/offer.ts';
import { Button } from '../../kit/Button.tsx';

function deploysProject({ input }: SessionInput): boolean {
  if (input.type !== 'kubectl' || !isDeployment(input)) return false;
  return input.files.length > 1 || input.files.some(({ name }) => name.includes('/'));
}

/** Whether a project has been deployed and works at this outcome, whichever command made it work. */
function isProjectWorking({ model, frame }: WorldState): boolean {
  if (!frame?.result || frame.result === 'problem') return false;

  const latest = model.inputs.slice(0, frame.inputIndex + 1).findLastIndex(deploysProject);
  if (latest < 0) return false;
  if (latest === frame.inputIndex && frame.result === 'done') return true;

  const counts = [...model.objects.values()].flatMap(({ namespace, replicas }) =>
    replicas && !isSystemNamespace(namespace) ? replicas : [],
  );
  return counts.length > 0 && counts.every(({ ready, desired }) => ready >= desired);
}

/** Offers the trials while a project works. */
export function TrialsOffer(): React.ReactNode {
  const { t } = useTranslation('story');
  const isDue = useWorld(isProjectWorking);
  const isDeploying = useAnswers(({ isPlanRunning, pending }) => isPlanRunning || pending === 'apply');
  const inLesson = useActivity() === 'lesson';
  const isShown = useViews(({ main, appPicture }) => main === 'apps' && appPicture === 'trials');
  if (!isDue || inLesson || isEmbedded || isShown || isDeploying) return undefined;

  return (
    <Button small look="outlined" data-testid="trials-offer" onClick={offerTrials}>
      {t('trialsOffer')}
    </Button>
  );
}
