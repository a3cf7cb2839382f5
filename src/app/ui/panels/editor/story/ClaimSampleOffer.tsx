import { useTranslation } from 'react-i18next';
import { isEmbedded } from '#app/state/embed.ts';
import { type WorldState, useWorld } from '#app/state/store.ts';
import { openExample } from '#app/ui/actions/examples/index.ts';
import { useActivity } from '#app/ui/actions/layout.ts';
import { MenuItem } from '#app/ui/kit/Menu.tsx';
import { usePreferences } from '#app/ui/kit/preferences.ts';

function hasEndedWithoutClaim({ model, frame }: WorldState): boolean {
  const isFirstOutcome = model.inputs.length === 1 && frame?.caption.code === 'doneRunning';
  return isFirstOutcome && ![...model.objects.values()].some(({ kind }) => kind === 'PersistentVolumeClaim');
}

/** Offers a pod with a claim after the first story, so that a newcomer also sees the storage plugin. */
export function ClaimSampleOffer(): React.JSX.Element | null {
  const { t } = useTranslation('editor');
  const isDue = useWorld(hasEndedWithoutClaim);
  const inLesson = useActivity() === 'lesson';
  const presenter = usePreferences((state) => state.presenter);
  if (!isDue || inLesson || presenter || isEmbedded) return null;
  return (
    <MenuItem description={t('story.claimSampleHint')} testId="claim-sample" onSelect={() => openExample('volumeClaim')}>
      {t('story.claimSample')}
    </MenuItem>
  );
}
