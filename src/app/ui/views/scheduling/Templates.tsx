import { useTranslation } from 'react-i18next';
import { TEMPLATES } from '#app/scenes/scheduling/configuration.ts';
import { Button } from '../../kit/Button.tsx';

const TEMPLATE_NAMES = ['default', 'packing', 'twoProfiles'] as const;

/** Buttons that start a configuration from a template. */
export function Templates({ testId, onChoose }: { readonly testId: string; readonly onChoose: (yaml: string) => void }): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  return (
    <>
      <span>{t('configuration.templates')}</span>
      {TEMPLATE_NAMES.map((name) => (
        <Button key={name} small look="outlined" data-testid={`${testId}-${name}`} onClick={() => onChoose(TEMPLATES[name])}>
          {t(`configuration.template.${name}`)}
        </Button>
      ))}
    </>
  );
}
