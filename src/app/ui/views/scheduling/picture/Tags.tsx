import type { ComponentProps } from 'react';
import { useTranslation } from 'react-i18next';
import { workloadOf } from '#lib/kubernetes/workload.ts';
import { withConjunctions } from '#app/scenes/scheduling/conjunctions.ts';
import { tagAnchor } from '#app/scenes/scheduling/rule-links.ts';
import type { SceneStep } from '#app/scenes/scheduling/scene.ts';
import { type AskingPod, type CardTag, MAX_TAGS, podTags } from '#app/scenes/scheduling/tags.ts';
import { Chip } from '#app/ui/diagram/Card.tsx';
import { KindIcon } from '#app/ui/diagram/icons.tsx';
import { NamedPod } from '#app/ui/diagram/NamedPod.tsx';
import styles from './Picture.module.css';

export function useTagText(): (tag: CardTag) => string {
  const { t } = useTranslation('scheduling');
  return ({ code, text, detail = '' }) => (code === 'plain' ? text : t(`picture.tag.${code}`, { text: withConjunctions(text, t), detail }));
}

interface TagsProps {
  readonly tags: readonly CardTag[];
  /** The node that has the tags. The pod's tags have none. */
  readonly node?: string;
  /** The anchor of the tag that is joined to a rule of the pod. */
  readonly linked?: string | undefined;
}

export function Tags({ tags, node = '', linked }: TagsProps): React.ReactNode {
  const { t } = useTranslation('scheduling');
  const textOf = useTagText();
  return tags.map((tag, i) => {
    const anchor = tagAnchor(node, tag);
    const isMissing = tag.code === 'noLabel';
    const tone = tag.tone ?? (anchor === linked && !isMissing ? 'now' : undefined);
    return (
      <Chip
        key={i}
        className={styles['tag']}
        anchor={anchor}
        tone={tone}
        title={textOf(tag)}
        data-soft={tag.isSoft || isMissing || undefined}
        data-linked={anchor === linked || undefined}
      >
        {tag.code === 'hasVolume' && <KindIcon kind="Volume" />}
        {textOf(tag)}
        {tone === 'good' && <small>✓ {t('picture.tolerated')}</small>}
      </Chip>
    );
  });
}

/** Shows about `max` tags, and counts the others. Those that the step checks, or that cause a rejection, are always shown. */
export function CappedTags({ tags, max, ...rest }: TagsProps & { readonly max: number }): React.JSX.Element {
  const textOf = useTagText();
  const isMinor = (tag: CardTag): boolean => (!tag.tone || tag.tone === 'good') && tagAnchor(rest.node ?? '', tag) !== rest.linked;
  const hidden = tags.length > max ? tags.slice(max - 1).filter(isMinor) : [];
  return (
    <>
      <Tags tags={tags.filter((tag) => !hidden.includes(tag))} {...rest} />
      {hidden.length > 0 && <Chip title={hidden.map(textOf).join('\n')}>+{hidden.length}</Chip>}
    </>
  );
}

interface Props extends Omit<ComponentProps<typeof NamedPod>, 'pod'> {
  readonly found: AskingPod;
  readonly step?: SceneStep | undefined;
}

/** The pod to be placed, with what it asks for. Its rules come last, so that their links to the nodes cross no text. */
export function WaitingPod({ found, step, children, ...rest }: Props): React.JSX.Element {
  const pod = { name: found.pod.metadata.name ?? '', workload: workloadOf(found.pod), phase: 'Pending' } as const;
  const tags = podTags(found, step);
  const rules = tags.filter(({ plugin }) => plugin);
  const amounts = tags.filter(({ plugin }) => !plugin);
  return (
    <NamedPod pod={pod} size="line" className={styles['pod']} data-testid="decision-pod" onDoubleClick={undefined} {...rest}>
      <Tags tags={amounts} />
      {children}
      {rules.length > 0 && (
        <span className={styles['rules']}>
          <CappedTags tags={rules} max={Math.max(2, MAX_TAGS.pod - amounts.length)} />
        </span>
      )}
    </NamedPod>
  );
}
