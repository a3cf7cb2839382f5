import { useTranslation } from 'react-i18next';
import { type Fix, changesPod, fixedPod } from '#protocol/pending/fixes.ts';
import { editableNode, editablePod, fixedNode } from '#app/scenes/scheduling/fixes.ts';
import { NO_PICTURE_EDITS } from '#app/scenes/scheduling/plans.ts';
import { yamlText } from '#app/scenes/yaml-text.ts';
import { world } from '#app/state/store.ts';
import type { FoundAttempt } from '#protocol/index.ts';
import { Button } from '../../kit/Button.tsx';
import { showEdits } from './edit/editor.ts';
import { useWords } from './words.ts';
import styles from './Scheduling.module.css';

interface Props {
  readonly found: FoundAttempt;
  readonly messageId: number;
}

/** Replaces the edits on the picture with fixes of the pod and of one node. */
async function tryFixes(messageId: number, { pod }: FoundAttempt, fixes: readonly Fix[]): Promise<void> {
  const [name = ''] = fixes.flatMap((fix) => ('node' in fix ? fix.node : []));
  const { object: node } = await world.query({ type: 'nodeObject', messageId, node: name });

  showEdits({
    ...NO_PICTURE_EDITS,
    isAtAttempt: true,
    // Last first: removing a list entry shifts the paths of those after it.
    podText: fixes.some(changesPod) ? yamlText(editablePod(fixes.reduceRight(fixedPod, pod))) : undefined,
    nodeTexts: node ? [{ name, text: yamlText(editableNode(fixes.reduce(fixedNode, node))) }] : [],
  });
}

/** Lists sets of fixes for one attempt, each with a button that tries it on the picture. */
export function FixSets({ sets, found, messageId }: Props & { readonly sets: readonly (readonly Fix[])[] }): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const words = useWords();
  return (
    <ul className={styles['fixes']}>
      {sets.map((fixes, i) => (
        <li key={i}>
          <span>{fixes.map((fix) => words.fix(fix)).join(' + ')}</span>
          <Button small look="outlined" data-testid={`try-${fixes[0]?.kind}`} onClick={() => void tryFixes(messageId, found, fixes)}>
            {t('pending.try')}
          </Button>
        </li>
      ))}
    </ul>
  );
}

/** Lists single changes that each resolve one plugin's rejection of one node. */
export function Fixes({ fixes, ...props }: Props & { readonly fixes: readonly Fix[] }): React.JSX.Element {
  return <FixSets sets={fixes.map((fix) => [fix])} {...props} />;
}
