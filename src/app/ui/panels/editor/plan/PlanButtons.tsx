import i18next from 'i18next';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import en from '#app/i18n/en/plan.ts';
import chinese from '#app/i18n/zh-CN/plan.ts';
import { commonFolder, shortFolder } from '#app/project/paths.ts';
import { type Plan, planText } from '#app/project/plan/plan.ts';
import { useWorld } from '#app/state/store.ts';
import { reportFailure } from '#app/ui/actions/files/actions.ts';
import { flushEdits, useFiles } from '#app/ui/actions/files/files.ts';
import { applyPlanInPage, planOf } from '#app/ui/actions/files/project-plan.ts';
import { Button } from '#app/ui/kit/Button.tsx';
import styles from '../ActionBar.module.css';
import { PlanDialog } from './PlanDialog.tsx';

i18next.addResourceBundle('en', 'plan', en);
i18next.addResourceBundle('zh-CN', 'plan', chinese);

/** Planning renders charts, so it waits for a pause in typing. */
const EDIT_DELAY_MS = 1_500;

function usePlan(project: string, isShown: boolean): Plan | undefined {
  const files = useFiles((state) => state.files);
  const isReady = useWorld((state) => state.status === 'ready');
  const [plan, setPlan] = useState<Plan>();
  const hasPlan = useRef(false);

  useEffect(() => {
    if (!isReady) return undefined;

    let isCurrent = true;
    const update = async (): Promise<void> => {
      const made = await planOf(project);
      hasPlan.current = true;
      if (isCurrent) setPlan(made);
    };
    // An error is reported only once the user asks for the plan.
    const timer = setTimeout(
      () => void update().catch((error: unknown) => isShown && reportFailure(error)),
      hasPlan.current && !isShown ? EDIT_DELAY_MS : 0,
    );
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [project, files, isReady, isShown]);
  return plan;
}

const countSteps = ({ before, parts, after }: Plan): number => before.length + parts.length + after.length;

interface Props {
  readonly project: string;
  /** Draws the button of the chart whose file is open. It is the main one if the plan would only install that chart. */
  readonly chartButton?: (isMain: boolean) => React.ReactNode;
}

/** The button that runs a project's plan, and the one that shows it. */
export function PlanButtons({ project, chartButton }: Props): React.JSX.Element {
  const { t } = useTranslation(['plan', 'editor']);
  const [isShown, setShown] = useState(false);
  const [isRunning, setRunning] = useState(false);
  const isReady = useWorld((state) => state.status === 'ready');
  const plan = usePlan(project, isShown);

  const run = (): void => {
    flushEdits();
    setShown(false);
    setRunning(true);
    planOf(project)
      .then((current) => (current.parts.length > 0 ? applyPlanInPage(current) : setShown(true)))
      .catch(reportFailure)
      .finally(() => setRunning(false));
  };

  const [first] = plan?.parts ?? [];
  const isOnlyChart = !plan || (countSteps(plan) === 1 && first?.command.program === 'helm' && !first.instruction);
  const folder = commonFolder(plan?.parts.map((part) => `${part.folder}/`) ?? []) || project;
  return (
    <>
      {!(chartButton && isOnlyChart) && (
        <Button
          look="primary"
          className={styles['project']}
          data-testid="apply-project"
          unavailable={!isReady || isRunning}
          hint={(plan && planText(plan)) || t('run')}
          onClick={run}
        >
          <span>{t('editor:applyFolder', { folder: shortFolder(folder) })}</span>
        </Button>
      )}
      {chartButton?.(isOnlyChart)}
      <Button
        look="outlined"
        data-testid="plan-open"
        unavailable={!isReady}
        hint={plan ? t('summary', { steps: countSteps(plan), leftOut: plan.leftOut.length }) : t('editor:working')}
        onClick={() => setShown(true)}
      >
        {t('button')}
      </Button>
      {isShown && plan && <PlanDialog project={project} plan={plan} canRun={!isRunning} onRun={run} onClose={() => setShown(false)} />}
    </>
  );
}
