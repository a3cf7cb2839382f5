import { type ComponentType, useEffect } from 'react';
import { create } from 'zustand';

interface GlossedProps {
  readonly text: string;
  /** The whole paragraph, if the text is a piece of one. Its words tell in which sense a term is meant. */
  readonly context?: string;
}

const useGlossary = create<{ readonly Terms?: ComponentType<Required<GlossedProps>> }>()(() => ({}));
let loading: Promise<void> | undefined;

/** If the download fails, texts stay plain. */
function loadGlossary(): void {
  loading ??= import('./TextWithTerms.tsx').then(
    ({ TextWithTerms }) => useGlossary.setState({ Terms: TextWithTerms }),
    () => undefined,
  );
}

/** Renders plain text with tooltips on its Kubernetes terms. Do not use it inside a button or a link. */
export function Glossed({ text, context = text }: GlossedProps): React.JSX.Element {
  const { Terms } = useGlossary();
  useEffect(loadGlossary, []);
  return Terms ? <Terms text={text} context={context} /> : <>{text}</>;
}
