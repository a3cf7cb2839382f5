import { Icon } from '../../kit/Icon.tsx';
import styles from './Federation.module.css';

export interface Wire {
  readonly member: string;
  /** `now`: part of the current step. `flowing`: carries visitors. */
  readonly state: 'none' | 'on' | 'now' | 'flowing' | 'failing' | 'cut';
}

interface WiresProps {
  readonly name: string;
  readonly wires: readonly Wire[];
  /** Where all wires start, in percent of the width. Without it, each runs straight down. */
  readonly hub?: { readonly x: number; readonly side: 'top' | 'bottom' };
}

/** A strip between two rows, with one wire to the column of each member. */
export function Wires({ name, wires, hub }: WiresProps): React.JSX.Element {
  const xOf = (index: number): number => ((index + 0.5) * 100) / wires.length;
  const [from, to] = hub?.side === 'bottom' ? [100, 0] : [0, 100];
  return (
    <div className={styles['wires']} data-strip={name} aria-hidden="true">
      <svg viewBox="0 0 100 100" preserveAspectRatio="none">
        {wires.map(({ member, state }, index) => (
          <path
            key={member}
            d={`M${hub?.x ?? xOf(index)} ${from} C${hub?.x ?? xOf(index)} ${to} ${xOf(index)} ${from} ${xOf(index)} ${to}`}
            data-state={state}
            data-testid={`wire-${name}-${member}`}
          />
        ))}
      </svg>
      {wires.map(
        ({ member, state }, index) =>
          state === 'cut' && (
            <span key={member} className={styles['break']} style={{ left: `${(xOf(index) + (hub?.x ?? xOf(index))) / 2}%` }}>
              <Icon name="close" size={12} />
            </span>
          ),
      )}
    </div>
  );
}
