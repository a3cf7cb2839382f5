// The behaviour that all cards share, and the small parts that go inside them.
//
// A card that is short of room first drops its extras, last one first. Then its name is shortened. Its status goes last.
import type { HTMLAttributes, MouseEvent, ReactNode } from 'react';
import { useShown } from '#app/state/shown.ts';
import { identityOf } from '#app/state/identity.ts';
import { inspectObject } from '../actions/inspect.ts';
import { cx } from '../kit/classNames.ts';
import styles from './Card.module.css';
import { Countdown } from './Countdown.tsx';
import { ObjectIcon } from './icons.tsx';
import { Name } from './Name.tsx';
import { type Highlight, type Tone, highlightAttributes, useObjectHighlight } from './subject.ts';

interface PartProps extends HTMLAttributes<HTMLElement> {
  /** The id by which `Edges` finds this element. */
  readonly anchor?: string | undefined;
  readonly highlight?: Highlight | undefined;
  /** Gives the element, and what is inside it, the identity colour of this workload (`namespace/name`). */
  readonly workload?: string | undefined;
}

function partAttributes({ anchor, highlight, workload, ...rest }: PartProps, className: string | undefined): HTMLAttributes<HTMLElement> {
  const data = { 'data-anchor': anchor, 'data-identity': workload ? identityOf(workload) : undefined };
  return { ...data, ...highlightAttributes(highlight), ...rest, className: cx(className, rest.className) };
}

export interface CardProps extends Omit<PartProps, 'onSelect'> {
  /** The key of the object, such as `services/default/web`. The card then follows the story and the selection, and shows waits. */
  readonly objectKey?: string | undefined;
  /** Called on a click anywhere on the card except its controls. By default a card with an `objectKey` opens the inspector. */
  readonly onSelect?: (() => void) | undefined;
  /** Text at the end of the heading's line, such as a status. It stays whole. */
  readonly aside?: ReactNode;
  /** Text after the heading, which is shortened and then dropped before the name is. */
  readonly extra?: ReactNode;
  /** Buttons after the heading. */
  readonly controls?: ReactNode;
  /** Draws a dashed outline, for something that does not exist yet or any more. */
  readonly isAbsent?: boolean | undefined;
}

interface FrameProps extends CardProps {
  readonly shape: 'pod' | 'node' | 'object';
  readonly size: string;
  readonly heading: ReactNode;
}

interface CardParts {
  /** A card without controls or children is a button as a whole. Its name must then have its visible words, for voice control. */
  readonly Root: 'button' | 'section';
  readonly attributes: HTMLAttributes<HTMLElement>;
  readonly head: { readonly attributes: Readonly<Record<`data-${string}`, unknown>>; readonly content: ReactNode };
}

/** Whether a click is meant for the card itself, rather than for a control, a card or a menu inside it. */
function isOwnClick({ target, currentTarget }: MouseEvent): boolean {
  const hit = (target as Element).closest('[data-shape], a, input, select, label, summary, button:not([data-heading])');
  return hit === currentTarget;
}

function Wait(): ReactNode {
  const shown = useShown(({ story }) => (story?.wait ? story : undefined));
  return shown && <Countdown step={shown} />;
}

/** Returns what the cards of pods, machines and other objects share: their selection, their highlight and their first line. */
export function useCard(props: FrameProps): CardParts {
  const { shape, size, heading, objectKey, onSelect: ownSelect, aside, extra, controls, isAbsent, children, ...rest } = props;
  const onSelect = ownSelect ?? (objectKey ? () => inspectObject(objectKey) : undefined);
  const followed = useObjectHighlight(objectKey);
  const highlight = rest.highlight ?? followed;
  const attributes = {
    'data-key': objectKey,
    ...partAttributes({ ...rest, anchor: rest.anchor ?? objectKey, highlight }, styles['card']),
    'data-shape': shape,
    'data-size': size,
    'data-absent': isAbsent || undefined,
    'data-selectable': onSelect && '',
    onClick: onSelect && ((event: MouseEvent) => isOwnClick(event) && onSelect()),
  };
  const isButton = onSelect && !controls && !children;
  const current = highlight === 'selected' || undefined;
  const role = isButton ? { type: 'button', 'aria-current': current } : { role: 'group' };

  const content = (
    <>
      {onSelect && !isButton ? (
        <button type="button" className={styles['heading']} aria-current={current} data-heading>
          {heading}
        </button>
      ) : (
        <span className={styles['heading']} data-heading>
          {heading}
        </span>
      )}
      {extra && (
        <span className={styles['extras']} data-extras>
          <span className={styles['extra']}>{extra}</span>
        </span>
      )}
      {followed === 'now' && size !== 'dot' && <Wait />}
      {aside && (
        <span className={styles['aside']} data-aside>
          {aside}
        </span>
      )}
      {controls}
    </>
  );
  return {
    Root: isButton ? 'button' : 'section',
    attributes: { ...role, ...attributes },
    head: { attributes: { 'data-head': true, 'data-has-extra': extra ? '' : undefined }, content },
  };
}

interface ObjectCardProps extends CardProps {
  /** The small text above the name, or before it on a `line`, such as `Service · NodePort`. */
  readonly kind?: ReactNode;
  readonly name: ReactNode;
  /** A `KindIcon` or a `ComponentIcon`. By default a card with an `objectKey` has the icon of its object's kind. */
  readonly icon?: ReactNode;
  readonly size?: 'line' | 'card' | 'large';
}

/** A card for any object or component other than a pod or a node. */
export function ObjectCard({ kind, name, icon: ownIcon, size = 'card', ...rest }: ObjectCardProps): React.JSX.Element {
  const icon = ownIcon ?? (rest.objectKey && <ObjectIcon objectKey={rest.objectKey} />);
  const isLine = size === 'line';
  const isObjectName = typeof name === 'string' && !name.includes(' ') && (isLine || Boolean(kind) || !icon);
  const heading = (
    <>
      {isLine && icon}
      {kind && (
        <span className={styles['kind']} data-card-kind>
          {!isLine && icon}
          {kind}{' '}
        </span>
      )}
      <b className={styles['name']}>
        {!isLine && !kind && icon}
        {isObjectName ? <Name name={name} /> : name}
      </b>
    </>
  );
  const { Root, attributes, head } = useCard({ ...rest, shape: 'object', size, heading });
  return (
    <Root {...attributes}>
      <span className={styles['head']} {...head.attributes}>
        {head.content}
      </span>
      {rest.children}
    </Root>
  );
}

/** A tinted area with a label, such as a namespace or the outside of the cluster. */
export function Zone({ label, children, ...rest }: PartProps & { readonly label?: ReactNode }): React.JSX.Element {
  return (
    <div {...partAttributes(rest, styles['zone'])}>
      {label && <p className={styles['zoneLabel']}>{label}</p>}
      {children}
    </div>
  );
}

/** An outlined line inside a card, such as a key, a rule or a process. Its last child goes to the far end. */
export function Row({ tone, ...rest }: PartProps & { readonly tone?: Tone | undefined }): React.JSX.Element {
  return <div {...partAttributes(rest, styles['row'])} data-tone={tone} />;
}

/** A short tag, such as a label, a port or a state. */
export function Chip({ tone = 'soft', ...rest }: PartProps & { readonly tone?: Tone | undefined }): React.JSX.Element {
  return <span {...partAttributes(rest, styles['chip'])} data-tone={tone} />;
}

/** A line of secondary text. With a tone it is bold and coloured. */
export function Note({ tone, ...rest }: PartProps & { readonly tone?: Tone | undefined }): React.JSX.Element {
  return <span {...partAttributes(rest, styles['note'])} data-tone={tone} />;
}
