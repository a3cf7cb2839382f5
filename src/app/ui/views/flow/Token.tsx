import { type Curve, svgPath } from '#app/scenes/diagram/curve.ts';
import type { Span } from '#app/scenes/motion/motion.ts';
import { KindIcon, ShapeIcon } from '../../diagram/icons.tsx';
import { useProgress } from '../../diagram/useProgress.ts';
import styles from './Stage.module.css';

interface TokenProps {
  readonly label: string;
  readonly path: Curve;
  readonly span: Span;
  readonly isRefused?: boolean;
}

/** These kinds have an outline that the rows of etcd show too. */
const OUTLINED_KINDS = ['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job', 'Service'];

/** The object or the value that a message carries, on its way. */
export function Token({ label, path, span, isRefused }: TokenProps): React.JSX.Element {
  const [kind = ''] = label.split(' ');
  return (
    <span
      ref={useProgress(span)}
      className={styles['token']}
      style={{ offsetPath: `path('${svgPath(path)}')` }}
      data-refused={isRefused || undefined}
      data-testid="flow-token"
      aria-hidden="true"
    >
      {kind === 'Pod' ? <ShapeIcon kind="record" /> : OUTLINED_KINDS.includes(kind) && <KindIcon kind={kind} />}
      {label}
    </span>
  );
}
