import { Slot, Tooltip as Radix } from 'radix-ui';
import { createContext, memo, use } from 'react';
import type { ComponentProps, ReactNode } from 'react';
import { overlays } from './overlays.ts';
import styles from './Tooltip.module.css';

const DELAY_MS = 350;

/** Wraps the page once, so that a tooltip opened soon after another appears without delay. */
export function TooltipProvider({ children }: { readonly children: ReactNode }): React.JSX.Element {
  return (
    <Radix.Provider delayDuration={DELAY_MS} skipDelayDuration={300}>
      {children}
    </Radix.Provider>
  );
}

type Side = 'top' | 'right' | 'bottom' | 'left';

const TriggerContext = createContext<ReactNode>(undefined);
const TextContext = createContext('');

function Trigger(props: ComponentProps<typeof Slot.Root>): React.JSX.Element {
  return <Slot.Root {...props}>{use(TriggerContext)}</Slot.Root>;
}

function Text(): string {
  return use(TextContext);
}

interface RadixTooltipProps {
  readonly side: Side;
  readonly container: HTMLElement | null;
}

/** Radix nests a dozen components. The trigger and the text pass them in contexts, so that a change to either renders none of them. */
const RadixTooltip = memo(function RadixTooltip({ side, container }: RadixTooltipProps): React.JSX.Element {
  return (
    <Radix.Root>
      <Radix.Trigger asChild>
        <Trigger />
      </Radix.Trigger>
      <Radix.Portal container={container}>
        <Radix.Content className={styles['tooltip']} side={side} sideOffset={6} collisionPadding={8}>
          <Text />
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
});

interface TooltipProps {
  readonly text: string;
  readonly side?: Side;
  readonly children: ReactNode;
}

/** Shows a tooltip for its single child on hover and keyboard focus. The child must accept a ref and props. */
export function Tooltip({ text, side = 'bottom', children }: TooltipProps): React.JSX.Element {
  return (
    <TriggerContext value={children}>
      <TextContext value={text}>
        <RadixTooltip side={side} container={overlays()} />
      </TextContext>
    </TriggerContext>
  );
}
