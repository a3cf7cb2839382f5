// The header of a topic: its place on the path, and its three steps, each of which can be skipped to.
import '../../kit/texts/path.ts';
import type { MouseEvent } from 'react';
import { useTranslation } from 'react-i18next';
import { type PathStep, findStep, idOfStep, lessonOfTopic, pathAt, stepOfLesson, topicsOf } from '#app/lessons/path.ts';
import { useLesson } from '#app/lessons/state.ts';
import { storedPathProgress } from '#app/lessons/stored-place.ts';
import { splitVariantId } from '#app/lessons/variant.ts';
import { addressOfStep, goToStep } from '../../actions/reading/go-to-step.ts';
import { Button } from '../../kit/Button.tsx';
import { clickedAddress } from '../../kit/clicked-link.ts';
import { Icon } from '../../kit/Icon.tsx';
import { Menu, MenuHeading, MenuItem } from '../../kit/Menu.tsx';
import { usePreferences } from '../../kit/preferences.ts';
import { useMediaQuery } from '../../kit/useMediaQuery.ts';
import styles from './TopicSteps.module.css';

/** In a narrower window the steps are a menu. */
const NARROW = '(max-width: 1099px)';

interface TopicStepsProps {
  readonly current: PathStep;
  /** The lesson that Practise opens if it is one of the topic's, because the student has come from it. */
  readonly preferredLesson?: string | undefined;
}

interface ShownStep {
  readonly step: PathStep;
  readonly isDone: boolean;
}

function stepsAround({ current, preferredLesson }: TopicStepsProps): readonly ShownStep[] {
  const progress = storedPathProgress();
  const { topic } = current;
  const shown = (step: PathStep): ShownStep => ({ step, isDone: progress[step.kind].has(idOfStep(step)) });
  if (topic === undefined) return [shown(current)];

  const preferred = current.kind === 'practise' ? current : findStep('practise', preferredLesson);
  const practice = preferred?.topic === topic ? preferred : findStep('practise', lessonOfTopic(topic, pathAt(current, progress), progress));
  return [findStep('read', topic), practice, findStep('check', topic)].filter((step) => step !== undefined).map(shown);
}

function usePlace(current: PathStep): string {
  const { t } = useTranslation('path');
  if (current.topic === undefined) return t('closing');

  const topics = topicsOf(pathAt(current, storedPathProgress()));
  return t('place', { number: topics.indexOf(current.topic) + 1, total: topics.length });
}

function StepLink({ step, isDone, isCurrent }: ShownStep & { readonly isCurrent: boolean }): React.JSX.Element {
  const { t } = useTranslation('path');
  const name = t(`step.${step.kind}`);

  const content = (
    <>
      <span className={styles['dot']} data-done={isDone || undefined}>
        {isDone && <Icon name="check" />}
      </span>
      {name}
    </>
  );
  const common = { className: styles['step'], 'data-testid': `topic-step-${step.kind}` };
  if (isCurrent)
    return (
      <span {...common} aria-current="step">
        {content}
      </span>
    );

  function follow(event: MouseEvent): void {
    if (!clickedAddress(event)) return;
    event.preventDefault();
    goToStep(step);
  }

  return (
    <a {...common} href={addressOfStep(step).href} aria-label={isDone ? t('done', { step: name }) : undefined} onClick={follow}>
      {content}
    </a>
  );
}

export function TopicSteps(props: TopicStepsProps): React.JSX.Element {
  const { t } = useTranslation('path');
  const { current } = props;
  const place = usePlace(current);
  const isProjected = usePreferences((state) => state.presenter);
  const isMenu = useMediaQuery(NARROW) || isProjected;
  const steps = stepsAround(props);

  const trigger = (
    <Button className={styles['trigger']} data-testid="topic-steps">
      {t(`step.${current.kind}`)}
      <Icon name="chevronDown" />
    </Button>
  );

  return (
    <nav className={styles['steps']} aria-label={t('steps')} data-testid="topic-step" data-step={current.kind}>
      {isMenu ? (
        <Menu trigger={trigger}>
          <MenuHeading>{place}</MenuHeading>
          {steps.map(({ step, isDone }) => (
            <MenuItem
              key={step.kind}
              aside={isDone ? <Icon name="check" /> : undefined}
              disabled={step === current}
              testId={`topic-step-${step.kind}`}
              onSelect={() => goToStep(step)}
            >
              {t(`step.${step.kind}`)}
            </MenuItem>
          ))}
        </Menu>
      ) : (
        <>
          <span className={styles['place']}>{place}</span>
          {steps.map((each) => (
            <StepLink key={each.step.kind} {...each} isCurrent={each.step === current} />
          ))}
        </>
      )}
    </nav>
  );
}

/** The header for the open lesson, if that is part of the course. */
export function LessonSteps(): React.ReactNode {
  const id = useLesson(({ lesson }) => lesson?.id ?? '');
  // The tick follows the lesson's end.
  useLesson(({ at }) => at);

  const step = stepOfLesson(splitVariantId(id).baseId);
  return step && <TopicSteps current={step} />;
}
