// The form's fields for the scheduler: its weights, its plugins and its configuration.
import { useTranslation } from 'react-i18next';
import { configurationAt, runningConfiguration } from '#app/scenes/scheduling/configuration.ts';
import { useWorld } from '#app/state/store.ts';
import type { FoundAttempt } from '#protocol/index.ts';
import { UnsimulatedSettings, useConfigurationCheck } from '../ConfigurationCheck.tsx';
import shared from '../Scheduling.module.css';
import { Templates } from '../Templates.tsx';
import { changeEdits, setPluginEnabled, setWeight, useEditor } from './editor.ts';
import { Section } from './Section.tsx';
import styles from './Form.module.css';

const MAX_WEIGHT = 100;

interface Props {
  readonly actual: FoundAttempt;
}

export function WeightFields({ actual }: Props): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const weights = useEditor(({ edits }) => edits.weights);
  const plugins = Object.entries(actual.weights);
  const edited = new Set(plugins.flatMap(([plugin, weight]) => ((weights[plugin] ?? weight) === weight ? [] : plugin)));

  // The weight of a plugin that did not score this pod has no effect.
  const scored = new Set(actual.attempt.detail?.columns?.map(({ plugin }) => plugin));
  const shown = plugins.filter(([plugin]) => scored.size === 0 || scored.has(plugin) || edited.has(plugin));

  function change(plugin: string, text: string): void {
    setWeight(plugin, text === '' ? undefined : Math.min(MAX_WEIGHT, Math.max(0, Math.round(Number(text)))));
  }

  return (
    <Section title={t('whatIf.weights')} isEdited={edited.size > 0} startsOpen={scored.size > 0} testId="what-if-weights">
      <div className={styles['weights']}>
        {shown.map(([plugin, weight]) => (
          <label key={plugin} data-edited={edited.has(plugin) || undefined}>
            <span>{plugin}</span>
            <input
              type="number"
              min={0}
              max={MAX_WEIGHT}
              aria-label={t('whatIf.weightOf', { plugin })}
              value={weights[plugin] ?? weight}
              data-testid={`weight-${plugin}`}
              onChange={(event) => change(plugin, event.target.value)}
            />
          </label>
        ))}
      </div>
    </Section>
  );
}

export function PluginFields({ actual }: Props): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const disabled = useEditor(({ edits }) => edits.disabled);
  const plugins = [...new Set([...actual.filters, ...Object.keys(actual.weights)])];
  return (
    <Section title={t('whatIf.plugins')} isEdited={disabled.length > 0} testId="what-if-plugins">
      {plugins.map((plugin) => (
        <label key={plugin} className={styles['switch']}>
          <input
            type="checkbox"
            data-testid={`takes-part-${plugin}`}
            checked={!disabled.includes(plugin)}
            aria-label={t('whatIf.takesPart', { plugin })}
            onChange={(event) => setPluginEnabled(plugin, event.target.checked)}
          />
          {plugin}
        </label>
      ))}
    </Section>
  );
}

export function ConfigurationField({ actual }: Props): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const { isAtAttempt, configuration } = useEditor((state) => state.edits);
  const original = useWorld(({ model: { inputs, position } }) =>
    isAtAttempt ? configurationAt(inputs, actual.atUs) : runningConfiguration(inputs, position),
  );
  const check = useConfigurationCheck(configuration ?? original);
  const change = (yaml: string): void => changeEdits(() => ({ configuration: yaml === original ? undefined : yaml }));

  return (
    <Section title={t('whatIf.configuration')} isEdited={configuration !== undefined} testId="what-if-configuration">
      <div className={shared['templates']}>
        <Templates testId="what-if-template" onChoose={change} />
      </div>
      <textarea
        className={shared['yaml']}
        spellCheck={false}
        aria-label={t('configuration.title')}
        data-testid="what-if-configuration-text"
        value={configuration ?? original}
        onChange={(event) => change(event.target.value)}
      />
      <UnsimulatedSettings check={check} />
    </Section>
  );
}
