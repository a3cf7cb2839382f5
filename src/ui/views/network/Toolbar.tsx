import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { NetworkAnswer, RequestSender } from '../../../protocol/index.ts';
import {
  PROXY_CHOICES,
  addressProblem,
  proxyChoiceOf,
  proxyModeCommand,
  requestCommand,
  targetsFor,
} from '../../../view/network/commands.ts';
import type { ProxyChoice } from '../../../view/network/commands.ts';
import { Button } from '../../kit/Button.tsx';
import { runLine } from './actions.ts';
import styles from './Network.module.css';

const OUTSIDE = 'outside';
const keyOf = ({ namespace, name }: RequestSender): string => `${namespace}/${name}`;

interface FieldProps {
  readonly label: string;
  readonly id: string;
  readonly value: string;
  readonly list?: string;
  readonly onChange: (value: string) => void;
}

function Field({ label, id, value, list, onChange }: FieldProps): React.JSX.Element {
  return (
    <label>
      {label}
      <input value={value} list={list} spellCheck={false} data-testid={id} onChange={({ target }) => onChange(target.value)} />
    </label>
  );
}

/** Sends a request from a pod or from outside the cluster. */
export function SendForm({ answer, onSend }: { readonly answer: NetworkAnswer; readonly onSend: () => void }): React.JSX.Element {
  const { t } = useTranslation('network');
  const listId = useId();
  const [from, setFrom] = useState<string>();
  const [typed, setTyped] = useState<{ readonly address?: string; readonly host?: string }>({});
  const [problem, setProblem] = useState<ReturnType<typeof addressProblem>>();
  const fallback = answer.senders.find(
    ({ namespace }) => namespace !== 'kube-system' && !answer.targets[0]?.label.match(/^(?:Ingress|HTTPRoute) /),
  );
  const sender = from === OUTSIDE ? undefined : (answer.senders.find((each) => keyOf(each) === from) ?? fallback);
  const targets = targetsFor(answer.targets, sender);
  const address = typed.address ?? targets[0]?.address ?? '';
  const host = typed.host ?? targets.find((each) => each.address === address)?.host ?? '';
  const send = (event: React.SyntheticEvent): void => {
    event.preventDefault();
    const found = addressProblem(address.trim(), sender);
    setProblem(found);
    if (found) return;
    onSend();
    runLine(requestCommand(sender, address.trim(), host.trim()));
  };
  return (
    <form className={styles['form']} aria-label={t('send.label')} onSubmit={send}>
      <label>
        {t('send.from')}
        <select value={sender ? keyOf(sender) : OUTSIDE} data-testid="network-from" onChange={({ target }) => setFrom(target.value)}>
          <option value={OUTSIDE}>{t('box.outside')}</option>
          {answer.senders.map((each) => (
            <option key={keyOf(each)} value={keyOf(each)}>
              {keyOf(each).replace(/^default\//, '')}
            </option>
          ))}
        </select>
      </label>
      <Field
        label={t('send.to')}
        id="network-to"
        value={address}
        list={listId}
        onChange={(value) => setTyped({ ...typed, address: value })}
      />
      <datalist id={listId}>
        {targets.map((each) => (
          <option key={`${each.label} ${each.host} ${each.address}`} value={each.address}>
            {`${each.label} ${each.host ?? ''}`}
          </option>
        ))}
      </datalist>
      {answer.targets.some((each) => each.host) && (
        <Field label="Host" id="network-host" value={host} onChange={(value) => setTyped({ ...typed, host: value })} />
      )}
      <Button type="submit" small look="primary" data-testid="network-send">
        {t('send.button')}
      </Button>
      {problem && (
        <p role="alert" className={styles['problem']}>
          {t(`send.problem.${problem}`, { address })}
        </p>
      )}
    </form>
  );
}

/** Shows the mode in kube-proxy's ConfigMap, and changes it. */
export function ProxyMode({ config }: { readonly config: string }): React.JSX.Element {
  const { t } = useTranslation('network');
  const choice = proxyChoiceOf(config);
  return (
    <label>
      kube-proxy
      <select
        value={choice ?? ''}
        data-testid="network-mode"
        onChange={({ target }) => runLine(proxyModeCommand(config, target.value as ProxyChoice))}
      >
        {!choice && <option value="">{t('mode.invalid')}</option>}
        {PROXY_CHOICES.map((each) => (
          <option key={each} value={each}>
            {t(`mode.${each}`)}
          </option>
        ))}
      </select>
    </label>
  );
}
