import type { FoundAttempt } from '#protocol/index.ts';
import { tagsOn, toggled } from '#app/scenes/scheduling/scene-edits.ts';
import { labelTag, taintTag } from '#app/scenes/scheduling/tags.ts';
import { useTagText } from './Tags.tsx';
import type { Controls } from './useWhatIf.ts';
import styles from './Picture.module.css';

/** Offered when no node has a taint. */
const SAMPLE_TAINT = 'gpu=true:NoSchedule';
const MAX_OFFERED = 3;

interface Props {
  readonly found: FoundAttempt;
  readonly name: string;
  readonly whatIf: Controls;
  readonly onToggle: () => void;
}

/** Switches for a node's own taints and labels, and for a few that other nodes have or the pod selects. */
export function Toggles({ found, name, whatIf, onToggle }: Props): React.ReactNode {
  const textOf = useTagText();
  const { nodes } = whatIf;
  const [original, node] = [found.nodes, nodes].map((list) => list.find((each) => each.name === name));
  if (!original || !node) return undefined;
  const selected = Object.entries(found.pod.spec?.nodeSelector ?? {}).flatMap(([key, value]) => (value === '' ? [] : `${key}=${value}`));
  return (['taints', 'labels'] as const).flatMap((tag) => {
    const known = [...(tag === 'labels' ? selected : []), ...found.nodes.flatMap((each) => tagsOn(each, tag))];
    const offered = tag === 'taints' && known.length === 0 ? [SAMPLE_TAINT] : [...new Set(known)].slice(0, MAX_OFFERED);
    return [...new Set([...offered, ...tagsOn(original, tag)])].map((text) => (
      <button
        key={tag + text}
        type="button"
        className={styles['toggle']}
        title={text}
        aria-pressed={tagsOn(node, tag).includes(text)}
        onClick={() => {
          onToggle();
          whatIf.change({ nodes: nodes.map((each) => (each === node ? toggled(node, tag, text) : each)) });
        }}
      >
        {!tagsOn(node, tag).includes(text) && <span aria-hidden>+ </span>}
        {textOf(tag === 'taints' ? taintTag(text) : labelTag(text))}
      </button>
    ));
  });
}
