import { useTranslation } from 'react-i18next';
import { workloadOf } from '#lib/kubernetes/workload.ts';
import { CORDONED } from '#protocol/pending/fixes.ts';
import { withConjunctions } from '#app/scenes/scheduling/conjunctions.ts';
import { tagAnchor } from '#app/scenes/scheduling/rule-links.ts';
import type { SceneNode, SceneStep } from '#app/scenes/scheduling/scene.ts';
import { type AskingPod, type CardTag, MAX_TAGS, nodeTags, podTags } from '#app/scenes/scheduling/tags.ts';
import { useViewRules } from '#app/ui/actions/useViewRules.ts';
import { Chip } from '#app/ui/diagram/Card.tsx';
import { KindIcon } from '#app/ui/diagram/icons.tsx';
import { Pod } from '#app/ui/diagram/Pod.tsx';
import type { Highlight } from '#app/ui/diagram/subject.ts';
import { Shape } from '#app/ui/diagram/shapes/Shape.tsx';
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
  /** Returns a button for the end of a tag. */
  readonly buttonOf?: ((tag: CardTag) => React.ReactNode) | undefined;
}

export function Tags({ tags, node = '', linked, buttonOf }: TagsProps): React.ReactNode {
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
        <span>{textOf(tag)}</span>
        {buttonOf?.(tag)}
        {tone === 'good' && <small>✓ {t('picture.tolerated')}</small>}
      </Chip>
    );
  });
}

/** Shows about `max` tags, and counts the others. Those that the step checks, or that cause a rejection, are always shown. */
function CappedTags({ tags, max, ...rest }: TagsProps & { readonly max: number }): React.JSX.Element {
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

export function NodeTags({ scene, linked }: Pick<TagsProps, 'linked'> & { readonly scene: SceneNode }): React.JSX.Element {
  // On a slide, the words of a node's score already say which preferred labels it lacks.
  const isSlide = useViewRules((rules) => rules.isSlide);
  const isInScore = ({ code }: CardTag): boolean => code === 'noLabel' && Boolean(scene.tally?.parts.length);
  // Its name plate says that it is cordoned.
  const isOnPlate = ({ evidence }: CardTag): boolean => evidence?.startsWith(`${CORDONED}:`) === true;
  const tags = nodeTags(scene).filter((tag) => !(isSlide && (isInScore(tag) || isOnPlate(tag))));
  return <CappedTags tags={tags} max={MAX_TAGS.node} node={scene.node.name} linked={linked} />;
}

/** The controls with which the pod is edited on its card. */
export interface PodControls {
  /** Replaces the tags of the requests. */
  readonly requests: (tags: readonly CardTag[]) => React.ReactNode;
  readonly buttonOf: TagsProps['buttonOf'];
  readonly afterRules: React.ReactNode;
}

interface Props extends React.HTMLAttributes<HTMLElement> {
  readonly found: AskingPod;
  /** Replaces the pod's own name. */
  readonly name?: string | undefined;
  readonly step?: SceneStep | undefined;
  readonly highlight?: Highlight | undefined;
  readonly controls?: PodControls | undefined;
}

/** The pod to be placed, with what it asks for. Its rules come last, so that their links to the nodes cross no text. */
export function WaitingPod({ found, name, step, controls, children, ...rest }: Props): React.JSX.Element {
  const tags = podTags(found, step);
  const isRule = ({ plugin, code }: CardTag): boolean => plugin !== undefined || code === 'priority';
  const rules = tags.filter(isRule);
  // Beside prose and on a slide, a request that is not there is no subject.
  const isSparse = useViewRules((view) => view.isIllustration || view.isSlide);
  const amounts = tags.filter((tag) => !isRule(tag) && !(isSparse && tag.code === 'noRequests'));

  return (
    <Pod
      as="div"
      look="pending"
      hasShape
      workload={workloadOf(found.pod)}
      className={styles['pod']}
      data-testid="decision-pod"
      data-shape="pod"
      data-anchor="pod"
      data-editable={controls && ''}
      {...rest}
    >
      <Shape kind="record" />
      <b>{name ?? found.pod.metadata.name}</b>
      {controls ? controls.requests(amounts) : <Tags tags={amounts} />}
      {children}
      {(rules.length > 0 || controls) && (
        <span className={styles['rules']}>
          <CappedTags tags={rules} max={controls ? Infinity : Math.max(2, MAX_TAGS.pod - amounts.length)} buttonOf={controls?.buttonOf} />
          {controls?.afterRules}
        </span>
      )}
    </Pod>
  );
}
