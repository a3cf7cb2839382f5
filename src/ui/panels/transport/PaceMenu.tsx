import { useTranslation } from 'react-i18next';
import { BEAT_SPEEDS, GRANULARITIES, REALTIME_SPEEDS, paceOf } from '../../../state/player.ts';
import { useWorld, world } from '../../../state/store.ts';
import { LEVELS } from '../../../state/level.ts';
import { Button } from '../../kit/Button.tsx';
import { Icon } from '../../kit/Icon.tsx';
import { Menu, MenuChoices, MenuHeading, MenuLine } from '../../kit/Menu.tsx';

/** Combines the level, step size and speed in one menu, for narrow playback controls. */
export function PaceMenu(): React.JSX.Element {
  const { t } = useTranslation(['timeline', 'story']);
  const level = useWorld((state) => state.level);
  const granularity = useWorld((state) => state.granularity);
  const { mode, speed } = useWorld((state) => state.pace);
  const shown = t(mode === 'beats' ? 'beats' : 'realtime', { speed });
  const speeds = [
    ...BEAT_SPEEDS.map((each) => ({ value: `beats ${each}`, label: t('beats', { speed: each }) })),
    ...REALTIME_SPEEDS.map((each) => ({ value: `realtime ${each}`, label: t('realtime', { speed: each }) })),
  ];
  return (
    <Menu
      trigger={
        <Button data-testid="pace" aria-label={`${shown} · ${t('speed')}, ${t('by')}`}>
          {shown}
          <Icon name="chevronDown" />
        </Button>
      }
    >
      <MenuHeading>{t('story:levels')}</MenuHeading>
      <MenuChoices
        value={level}
        options={LEVELS.map((value) => ({ value, label: t(`story:level.${value}`) }))}
        onChoose={(value) => world.setLevel(value)}
      />
      <MenuLine />
      <MenuHeading>{t('by')}</MenuHeading>
      <MenuChoices
        value={granularity}
        options={GRANULARITIES.map((value) => ({ value, label: t(`granularity.${value}`) }))}
        onChoose={(value) => world.setGranularity(value)}
      />
      <MenuLine />
      <MenuHeading>{t('speed')}</MenuHeading>
      <MenuChoices value={`${mode} ${speed}`} options={speeds} onChoose={(value) => world.setPace(paceOf(value))} />
    </Menu>
  );
}
