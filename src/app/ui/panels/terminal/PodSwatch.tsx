import { podRowOf } from '#app/terminal/pod-rows.ts';
import { Pod } from '../../diagram/Pod.tsx';
import styles from './Terminal.module.css';

/** Draws the pod of a printed line in the margin, as small as a letter. */
export function PodSwatch({ line }: { readonly line: string }): React.JSX.Element | null {
  const row = podRowOf(line);
  if (!row) return null;

  return <Pod className={styles['swatch']} look={row.look} workload={row.workload} data-testid="terminal-swatch" />;
}
