import { useTranslation } from 'react-i18next';
import { MenuChoices } from '../kit/Menu.tsx';
import { setPreference, usePreferences } from '../kit/preferences.ts';

export function ThemeChoices(): React.JSX.Element {
  const { t } = useTranslation('shell');
  const theme = usePreferences((state) => state.theme);
  const options = (['system', 'light', 'dark'] as const).map((value) => ({ value, label: t(`theme.${value}`) }));
  return <MenuChoices value={theme} options={options} onChoose={(value) => setPreference('theme', value)} />;
}
