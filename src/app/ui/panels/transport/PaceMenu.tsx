import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import { GRANULARITIES } from '#app/state/player.ts';
import { useWorld, world } from '#app/state/store.ts';
import { LEVELS } from '#app/state/level.ts';
import { foldTimeline } from '../../actions/layout.ts';
import { Button } from '../../kit/Button.tsx';
import { Icon } from '../../kit/Icon.tsx';
import { Menu, MenuChoices, MenuField, MenuHeading, MenuItem, MenuLine, MenuRow } from '../../kit/Menu.tsx';
import { ChapterItems, JumpItems } from './JumpItems.tsx';
import { Speed } from './Speed.tsx';

export function LevelItems(): React.JSX.Element {
  const { t } = useTranslation('story');
  const level = useWorld((state) => state.level);
  const options = LEVELS.map((value) => ({ value, label: t(`level.${value}`), hint: t(`levelHint.${value}`), testId: `level-${value}` }));
  return <MenuChoices value={level} options={options} onChoose={(value) => world.setLevel(value)} />;
}

interface PaceMenuProps {
  /** Whether the speed and the step size are in the menu. Only the deeper levels have them in the transport, if there is room. */
  readonly hasFields: boolean;
  /** Whether the jumps to either end and the fork are in the menu. */
  readonly hasJumps: boolean;
  /** Whether the button has room for only one word. */
  readonly isTight: boolean;
  readonly onList: (asList: boolean) => void;
}

/** The transport's menu: the chapters, the jumps, the speed and the level of detail. */
export const PaceMenu = memo(function PaceMenu({ hasFields, hasJumps, isTight, onList }: PaceMenuProps): React.JSX.Element {
  const { t } = useTranslation(['timeline', 'story']);
  const level = useWorld((state) => state.level);
  const granularity = useWorld((state) => state.granularity);
  const { mode, speed } = useWorld((state) => state.pace);
  const shown = [!isTight && t(`story:level.${level}`), hasFields && t(mode === 'beats' ? 'beats' : 'realtime', { speed })].filter(Boolean);
  const showMessages = (asList: boolean): void => {
    world.setLevel('messages');
    onList(asList);
    foldTimeline(false);
  };
  return (
    <Menu
      align="end"
      trigger={
        <Button data-testid="pace" aria-label={`${shown.join(' ')} · ${t('options')}`}>
          {shown.join(' ')}
          <Icon name="chevronDown" />
        </Button>
      }
    >
      {level === 'story' && <ChapterItems />}
      {hasJumps && <JumpItems />}
      {hasFields && (
        <MenuRow label={t('speed')}>
          <MenuField>
            <Speed />
          </MenuField>
        </MenuRow>
      )}
      <MenuHeading>{t('story:levels')}</MenuHeading>
      <LevelItems />
      {level === 'story' && (
        <>
          <MenuLine />
          <MenuItem icon="unfoldUp" testId="fold-timeline" onSelect={() => showMessages(false)}>
            {t('unfold')}
          </MenuItem>
          <MenuItem icon="list" testId="timeline-list" onSelect={() => showMessages(true)}>
            {t('asList')}
          </MenuItem>
        </>
      )}
      {hasFields && level !== 'story' && (
        <>
          <MenuLine />
          <MenuHeading>{t('by')}</MenuHeading>
          <MenuChoices
            value={granularity}
            options={GRANULARITIES.map((value) => ({ value, label: t(`granularity.${value}`) }))}
            onChoose={(value) => world.setGranularity(value)}
          />
        </>
      )}
    </Menu>
  );
});
