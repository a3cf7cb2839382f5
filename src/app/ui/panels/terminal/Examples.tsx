import { useTranslation } from 'react-i18next';
import { useWorld, type WorldState } from '#app/state/store.ts';
import { activeFile, useFiles } from '../../actions/files/files.ts';
import { quote } from '#lib/shell/quote.ts';
import { start } from '../../actions/terminal/session.ts';
import styles from './Terminal.module.css';
import { useViewRules } from '../../actions/useViewRules.ts';

/** Picks a pod for the examples, preferring one that is not running. */
const podOf = ({ model }: WorldState): string | undefined => {
  const own = [...model.pods.values()].filter(({ namespace }) => namespace === 'default');
  return (own.find(({ phase }) => phase !== 'Running') ?? own[0])?.name;
};

/** Suggests first commands based on the cluster's current objects. */
export function Examples(): React.JSX.Element {
  const { t } = useTranslation('terminal');
  const hasOwnCommands = !useViewRules((rules) => rules.offersExamples);
  const pod = useWorld(podOf);
  const file = useFiles((state) => activeFile(state)?.name);
  const commands =
    pod === undefined
      ? ['kubectl get nodes', ...(file === undefined ? [] : [`kubectl apply -f ${quote(file)}`]), 'kubectl get pods -w']
      : ['kubectl get pods -o wide', `kubectl describe pod ${pod}`, 'kubectl get events'];
  const list = (
    <ul>
      {commands.map((command) => (
        <li key={command}>
          <button type="button" className={styles['example']} data-testid="terminal-example" onClick={() => start(command)}>
            {command}
          </button>
        </li>
      ))}
    </ul>
  );

  // The examples have nothing to do with a lesson's task or a sheet.
  return hasOwnCommands ? (
    <details className={styles['examples']}>
      <summary>{t('examples')}</summary>
      {list}
    </details>
  ) : (
    <div className={styles['examples']}>
      <p>{t('first')}</p>
      {list}
    </div>
  );
}
