import { useTranslation } from 'react-i18next';
import { useViewRules } from '../../actions/useViewRules.ts';
import { openNodeTable } from '../../actions/node-table.ts';
import { Button } from '../../kit/Button.tsx';

/** Opens the table of nodes, unless a lesson hides the controls that add nodes. */
export function NodesButton(): React.JSX.Element | null {
  const { t } = useTranslation('scheduling');
  if (!useViewRules((rules) => rules.canEditNodes)) return null;

  return (
    <Button small data-testid="scheduling-nodes" onClick={() => openNodeTable()}>
      {t('picture.edit.allNodes')}
    </Button>
  );
}
