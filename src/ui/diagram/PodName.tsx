import { useLayoutEffect, useRef, useState } from 'react';
import { fittedPodName, shortPodName } from '../../view/diagram/pods.ts';
import styles from './PodName.module.css';

let measuringContext: CanvasRenderingContext2D | null = null;

function nameThatFits(name: string, { target, contentRect }: ResizeObserverEntry): string {
  const shown = target.firstElementChild;
  if (shown?.textContent === name && shown.scrollWidth <= shown.clientWidth) return name;
  const context = (measuringContext ??= document.createElement('canvas').getContext('2d'));
  if (!context || contentRect.width === 0) return name;
  const { fontWeight, fontSize, fontFamily } = getComputedStyle(target);
  context.font = `${fontWeight} ${fontSize} ${fontFamily}`;
  return fittedPodName(name, contentRect.width, (text) => context.measureText(text).width);
}

/** Shows a pod's name whole if the layout has room for it, and otherwise with an ellipsis. */
export function PodName({ name }: { readonly name: string }): React.JSX.Element {
  const element = useRef<HTMLSpanElement>(null);
  const [fitted, setFitted] = useState<{ readonly name: string; readonly text: string }>();
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      const text = entry ? nameThatFits(name, entry) : name;
      setFitted(text === name ? undefined : { name, text });
    });
    if (element.current) observer.observe(element.current);
    return () => observer.disconnect();
  }, [name]);
  return (
    <span ref={element} className={styles['name']} data-pod-name={name} data-short-name={shortPodName(name)}>
      <span>{fitted?.name === name ? fitted.text : name}</span>
    </span>
  );
}
