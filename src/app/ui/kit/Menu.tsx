import { cloneElement, useState } from 'react';
import type { ComponentProps, KeyboardEvent, ReactElement, ReactNode, SyntheticEvent } from 'react';
import { useTranslation } from 'react-i18next';
import { cx } from './classNames.ts';
import { Icon, type IconName } from './Icon.tsx';
import { lazyModule } from './lazy.tsx';
import type { DropdownMenu } from './menu-parts.ts';
import styles from './Menu.module.css';
import { notify } from './notices.ts';
import { overlays } from './overlays.ts';
import { PHONE } from './screen.ts';

const radix = lazyModule(async () => (await import('./menu-parts.ts')).DropdownMenu);
/** Menu items render only inside an open menu, so the library is loaded by then. */
const parts = (): typeof DropdownMenu => radix.value as typeof DropdownMenu;

interface MenuProps {
  /** The button that opens it. */
  readonly trigger: ReactElement<ComponentProps<'button'>>;
  readonly align?: 'start' | 'end';
  readonly children: ReactNode;
}

/** A dropdown menu with arrow keys, typeahead and Esc. It is created on first use. */
export function Menu({ trigger, align = 'start', children }: MenuProps): React.JSX.Element {
  const { t } = useTranslation('errors');
  const [isMade, setMade] = useState(false);
  // A menu in a dialog would otherwise open behind it.
  const [dialog, setDialog] = useState<Element | null>(null);
  if (!isMade) {
    const make = ({ currentTarget }: SyntheticEvent): void => {
      setDialog(currentTarget.closest('[role=dialog]'));
      void radix.load().then(
        () => setMade(true),
        () => notify(t('notLoaded'), { kind: 'problem' }),
      );
    };
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.key === 'ArrowDown') make(event);
    };
    return cloneElement(trigger, { 'aria-haspopup': 'menu', 'aria-expanded': false, onClick: make, onKeyDown });
  }
  const Radix = parts();
  return (
    <Radix.Root modal={false} defaultOpen>
      <Radix.Trigger asChild>{trigger}</Radix.Trigger>
      <Radix.Portal container={dialog ?? overlays()}>
        <Radix.Content className={styles['menu']} align={align} sideOffset={6} collisionPadding={8} loop>
          {children}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

export const loadMenus = radix.load;

interface AnchoredMenuProps {
  readonly anchor: HTMLElement;
  readonly label: string;
  readonly testId: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** An open menu beside an element that is not its button. Call `loadMenus` first. */
export function AnchoredMenu({ anchor, label, testId, onClose, children }: AnchoredMenuProps): React.JSX.Element {
  const [{ left, top, width, height }] = useState(() => anchor.getBoundingClientRect());
  const [isByKeyboard] = useState(() => anchor.matches(':focus-visible'));
  const Radix = parts();

  function returnFocus(event: Event): void {
    event.preventDefault();
    if (isByKeyboard && document.activeElement === document.body) anchor.focus({ preventScroll: true });
  }

  return (
    <Radix.Root modal={false} open onOpenChange={onClose}>
      <Radix.Trigger asChild>
        <span style={{ position: 'fixed', left, top, width, height, visibility: 'hidden' }} />
      </Radix.Trigger>
      <Radix.Portal container={overlays()}>
        <Radix.Content
          className={cx(styles['menu'], styles['large'])}
          side={width > innerWidth / 3 || matchMedia(PHONE).matches ? 'bottom' : 'right'}
          sideOffset={8}
          collisionPadding={8}
          loop
          aria-label={label}
          aria-labelledby={undefined}
          data-testid={testId}
          onCloseAutoFocus={returnFocus}
        >
          {children}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

interface MenuItemProps {
  readonly icon?: IconName;
  readonly aside?: ReactNode;
  /** A second line, which says what the item leads to. */
  readonly description?: string;
  readonly hint?: string;
  readonly disabled?: boolean;
  readonly testId?: string;
  readonly onSelect: () => void;
  readonly children: ReactNode;
}

export function MenuItem({ icon, aside, description, hint, disabled, testId, onSelect, children }: MenuItemProps): React.JSX.Element {
  const Radix = parts();
  return (
    <Radix.Item className={styles['item']} disabled={disabled} title={hint} data-testid={testId} onSelect={onSelect}>
      {icon !== undefined && (
        <span className={styles['mark']}>
          <Icon name={icon} />
        </span>
      )}
      <span className={styles['words']}>
        {children}
        {description !== undefined && <span className={styles['description']}>{description}</span>}
      </span>
      {aside !== undefined && <span className={styles['aside']}>{aside}</span>}
    </Radix.Item>
  );
}

interface MenuLinkProps {
  readonly icon: IconName;
  /** An empty link, which becomes the item. */
  readonly link: ReactElement;
  readonly children: ReactNode;
}

export function MenuLink({ icon, link, children }: MenuLinkProps): React.JSX.Element {
  const Radix = parts();
  const content = (
    <>
      <span className={styles['mark']}>
        <Icon name={icon} />
      </span>
      <span className={styles['words']}>{children}</span>
    </>
  );
  return (
    <Radix.Item asChild className={styles['item']}>
      {cloneElement(link, undefined, content)}
    </Radix.Item>
  );
}

interface MenuSwitchProps {
  readonly checked: boolean;
  readonly testId: string;
  readonly onChange: () => void;
  readonly children: ReactNode;
}

/** An item that is on or off. It has a tick while it is on. */
export function MenuSwitch({ checked, testId, onChange, children }: MenuSwitchProps): React.JSX.Element {
  const Radix = parts();
  return (
    <Radix.CheckboxItem className={styles['item']} checked={checked} data-testid={testId} onCheckedChange={onChange}>
      <span className={styles['words']}>{children}</span>
      <span className={styles['aside']}>
        <Radix.ItemIndicator>
          <Icon name="check" />
        </Radix.ItemIndicator>
      </span>
    </Radix.CheckboxItem>
  );
}

interface Choice<T> {
  readonly value: T;
  readonly label: string;
  readonly icon?: IconName;
  readonly hint?: string;
  readonly testId?: string;
}

/** A group of mutually exclusive items. The selected one has a tick. */
export function MenuChoices<T extends string>({
  value,
  options,
  onChoose,
}: {
  readonly value: T;
  readonly options: readonly Choice<T>[];
  readonly onChoose: (value: T) => void;
}): React.JSX.Element {
  const Radix = parts();
  return (
    <Radix.RadioGroup value={value}>
      {options.map((option) => (
        <Radix.RadioItem
          key={option.value}
          className={styles['item']}
          value={option.value}
          title={option.hint}
          data-testid={option.testId}
          onSelect={() => onChoose(option.value)}
        >
          {option.icon !== undefined && (
            <span className={styles['mark']}>
              <Icon name={option.icon} />
            </span>
          )}
          <span className={styles['words']}>{option.label}</span>
          <span className={styles['aside']}>
            <Radix.ItemIndicator>
              <Icon name="check" />
            </Radix.ItemIndicator>
          </span>
        </Radix.RadioItem>
      ))}
    </Radix.RadioGroup>
  );
}

export function MenuHeading({ children }: { readonly children: ReactNode }): React.JSX.Element {
  const Radix = parts();
  return <Radix.Label className={styles['heading']}>{children}</Radix.Label>;
}

interface MenuRowProps {
  readonly label: string;
  readonly testId?: string;
  readonly children: ReactNode;
}

/** A few short items side by side, after their label. */
export function MenuRow({ label, testId, children }: MenuRowProps): React.JSX.Element {
  const Radix = parts();
  return (
    <Radix.Group className={styles['row']} aria-label={label} data-testid={testId}>
      <Radix.Label>{label}</Radix.Label>
      {children}
    </Radix.Group>
  );
}

/** An item that holds a select field. Choosing the item gives the field the focus, and the field then keeps its arrow keys. */
export function MenuField({ children }: { readonly children: ReactNode }): React.JSX.Element {
  const Radix = parts();
  const focusField = (event: Event): void => {
    event.preventDefault();
    (event.currentTarget as HTMLElement).querySelector('select')?.focus();
  };
  const keepKeys = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' && event.key !== 'Tab') event.stopPropagation();
  };

  return (
    <Radix.Item className={styles['item']} onSelect={focusField}>
      <div role="presentation" onKeyDown={keepKeys}>
        {children}
      </div>
    </Radix.Item>
  );
}

export function MenuLine(): React.JSX.Element {
  const Radix = parts();
  return <Radix.Separator className={styles['line']} />;
}

export function SubMenu({
  label,
  testId,
  disabled,
  children,
}: {
  readonly label: string;
  readonly testId?: string;
  readonly disabled?: boolean;
  readonly children: ReactNode;
}): React.JSX.Element {
  const Radix = parts();
  return (
    <Radix.Sub>
      <Radix.SubTrigger className={styles['item']} data-testid={testId} disabled={disabled}>
        <span className={styles['words']}>{label}</span>
        <span className={styles['aside']}>
          <Icon name="chevronRight" />
        </span>
      </Radix.SubTrigger>
      <Radix.Portal container={overlays()}>
        <Radix.SubContent className={styles['menu']} sideOffset={4} collisionPadding={8} loop>
          {children}
        </Radix.SubContent>
      </Radix.Portal>
    </Radix.Sub>
  );
}
