// The still of a static page. It covers the live picture of the first stop until that is complete, and then fades.
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useReader } from '../../actions/reading/reader-state.ts';
import styles from './Reading.module.css';

/** Longer than the fading in the style sheet. */
const REMOVAL_MS = 400;

interface StillProps {
  /** The element that the build has written into the page. */
  readonly source: Element;
  readonly isReplaced: boolean;
}

export function Still({ source, isReplaced }: StillProps): React.ReactNode {
  const holder = useRef<HTMLDivElement>(null);
  const isAtFirstStop = useReader(({ paragraph, branch }) => paragraph === 0 && branch === 0);
  const [isRemoved, setRemoved] = useState(false);
  if (!isAtFirstStop && !isRemoved) setRemoved(true);

  useLayoutEffect(() => holder.current?.append(...source.children), [source]);
  useEffect(() => {
    const timer = isReplaced ? setTimeout(setRemoved, REMOVAL_MS, true) : undefined;
    return () => clearTimeout(timer);
  }, [isReplaced]);

  if (isRemoved) return null;
  return (
    <div ref={holder} className={styles['still']} role="img" aria-label={source.getAttribute('aria-label') ?? ''} data-testid="still" />
  );
}
