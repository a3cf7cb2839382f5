// Lets someone who knows Docker skip its two topics with one press.
import '../../kit/texts/path.ts';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { DOCKER_TOPICS } from '#app/lessons/content/course.ts';
import { findStep, nextStep } from '#app/lessons/path.ts';
import { storedPathProgress } from '#app/lessons/stored-place.ts';
import { addIds } from '#app/lessons/stored-progress.ts';
import { goToStep } from '../../actions/reading/go-to-step.ts';
import { Button } from '../../kit/Button.tsx';

function skipDocker(): void {
  addIds('skipped', DOCKER_TOPICS);
  const last = findStep('check', DOCKER_TOPICS.at(-1));
  goToStep(last && nextStep(last, storedPathProgress()));
}

export function SkipDocker({ topic }: { readonly topic: string }): ReactNode {
  const { t } = useTranslation('path');
  if (!DOCKER_TOPICS.includes(topic)) return undefined;

  return (
    <Button look="outlined" icon="toEnd" data-testid="skip-docker" onClick={skipDocker}>
      {t('knowDocker')}
    </Button>
  );
}
