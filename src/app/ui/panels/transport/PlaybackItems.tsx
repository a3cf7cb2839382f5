import { useTranslation } from 'react-i18next';
import { markAppeared } from '#app/state/appeared.ts';
import { Icon } from '../../kit/Icon.tsx';
import { MenuField, MenuItem, MenuRow, SubMenu } from '../../kit/Menu.tsx';
import { LevelItems } from './PaceMenu.tsx';
import { Speed } from './Speed.tsx';
import { useMoves } from './useMoves.ts';

/** The playback controls as items of a menu, until the first story. A step brings them all on screen. */
export function PlaybackItems(): React.JSX.Element {
  const { t } = useTranslation(['timeline', 'story']);
  const { back, next } = useMoves();

  const move = (testId: string, name: 'stepBack' | 'step', run: (() => void) | undefined): React.JSX.Element => (
    <MenuItem
      disabled={!run}
      hint={t(name)}
      testId={testId}
      onSelect={() => {
        markAppeared('playback');
        run?.();
      }}
    >
      <Icon name={name} />
      <span className="sr-only">{t(name)}</span>
    </MenuItem>
  );

  return (
    <>
      <MenuRow label={t('transport')}>
        {move('step-back', 'stepBack', back)}
        {move('step', 'step', next)}
        <MenuField>
          <Speed />
        </MenuField>
      </MenuRow>
      <SubMenu label={t('story:levels')} testId="pace">
        <LevelItems />
      </SubMenu>
    </>
  );
}
