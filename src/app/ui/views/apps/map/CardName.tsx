import { use } from 'react';
import type { AppObject } from '#protocol/index.ts';
import { LabelsContext } from './context.ts';
import styles from './Map.module.css';

/** An object's name. A long one is whole on a large card, and the style sheet shows its label on smaller ones. A name wraps, and is never cut. */
export function CardName({ object: { key, name } }: { readonly object: AppObject }): React.JSX.Element {
  const label = use(LabelsContext).get(key) ?? name;
  if (label === name) return <span className={styles['name']}>{name}</span>;

  return (
    <span className={styles['name']}>
      <span data-whole>{name}</span>
      <span data-label>{label}</span>
    </span>
  );
}
