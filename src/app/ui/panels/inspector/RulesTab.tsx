import i18next from 'i18next';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import en from '#app/i18n/en/rules.ts';
import chinese from '#app/i18n/zh-CN/rules.ts';
import { useWorld } from '#app/state/store.ts';
import type { ProxyChain, ProxyMode, ProxyRulesAnswer } from '#protocol/index.ts';
import { CopyButton } from '../../kit/CopyButton.tsx';
import { useAnswer } from '../../actions/useAnswer.ts';
import shared from '../../diagram/explanation/Details.module.css';
import styles from './RulesTab.module.css';

i18next.addResourceBundle('en', 'rules', en);
i18next.addResourceBundle('zh-CN', 'rules', chinese);

const MODES: readonly ProxyMode[] = ['iptables', 'nftables', 'ipvs', 'userspace'];
/** Longer lists are truncated. */
const SHOWN_MAX = 40;

/** Shows kube-proxy's rules: on a node for a selected Service, or for a Service on a selected node. */
export function RulesTab({ objectKey }: { readonly objectKey: string }): React.JSX.Element {
  const { t } = useTranslation('rules');
  const nodes = useWorld((state) => state.model.nodes);
  const own = objectKey.startsWith('nodes//')
    ? { node: objectKey.slice('nodes//'.length) }
    : { service: objectKey.slice('services/'.length) };
  const [mode, setMode] = useState<ProxyMode>();
  const [node = [...nodes.keys()][0] ?? '', setNode] = useState(own.node);
  const [service, setService] = useState(own.service);
  const answer = useAnswer({ type: 'proxyRules', node, service, mode }, true);
  if (!answer) return <p className={shared['quiet']}>{t('loading', { ns: 'inspector' })}</p>;
  return (
    <>
      <p className={shared['about']}>
        {t(answer.activeMode ? (answer.mode === answer.activeMode ? 'written' : 'otherMode') : 'intro', { node, mode: answer.activeMode })}
      </p>
      <div className={styles['choices']}>
        {own.node === undefined ? (
          <Choice
            name={t('node')}
            testId="rules-node"
            value={node}
            options={[...nodes.keys()].map((each) => [each, each])}
            onChange={setNode}
          />
        ) : (
          <Choice
            name={t('service')}
            testId="rules-service"
            value={answer.service}
            options={[...new Set([...answer.services, answer.service, ''])].map((each) => [each, each || t('all')])}
            onChange={setService}
          />
        )}
        <Choice
          name={t('mode')}
          testId="rules-mode"
          value={answer.mode}
          options={MODES.map((each) => [each, each === 'userspace' ? t('userspace') : each])}
          onChange={(value) => setMode(value as ProxyMode)}
        />
      </div>
      {nodes.has(node) ? <ServiceChains answer={answer} /> : <p className={shared['quiet']}>{t('gone', { ns: 'inspector' })}</p>}
    </>
  );
}

/** Shows one Service's rules chain by chain, or all Services' rules as the Linux tools print them. */
function ServiceChains({ answer: { service, services, text, chains } }: { readonly answer: ProxyRulesAnswer }): React.JSX.Element {
  const { t } = useTranslation('rules');
  if (service === '')
    return (
      <div className={shared['yaml']}>
        <div className={shared['copy']}>
          <CopyButton small text={text} />
        </div>
        <pre tabIndex={0} aria-label={t('all')}>
          {text}
        </pre>
      </div>
    );
  if (chains.length === 0)
    return <p className={shared['quiet']}>{services.includes(service) ? t('none') : t('gone', { ns: 'inspector' })}</p>;
  return (
    <>
      <ol className={shared['stageList']} aria-label={t('chains')}>
        {chains.slice(0, SHOWN_MAX).map((chain, i) => (
          <Chain
            key={`${chain.table} ${chain.name}`}
            chain={chain}
            open={!chains.slice(0, i).some((each) => isSimilarChain(each, chain))}
          />
        ))}
      </ol>
      <More count={chains.length - SHOWN_MAX} />
    </>
  );
}

interface ChoiceProps {
  readonly name: string;
  readonly testId: string;
  readonly value: string;
  readonly options: readonly (readonly [string, string])[];
  readonly onChange: (value: string) => void;
}

function Choice({ name, testId, value, options, onChange }: ChoiceProps): React.JSX.Element {
  return (
    <label className={shared['compare']}>
      <span>{name}</span>
      <select value={value} data-testid={testId} onChange={(event) => onChange(event.target.value)}>
        {options.map(([each, text]) => (
          <option key={each} value={each}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}

function More({ count }: { readonly count: number }): React.JSX.Element | null {
  const { t } = useTranslation('rules');
  return count > 0 ? <p className={shared['quiet']}>{t('more', { count })}</p> : null;
}

/** Endpoint chains differ only in their address, so one represents them all. */
const isSimilarChain = (one: ProxyChain, other: ProxyChain): boolean => addressIn(one) !== undefined && addressIn(other) !== undefined;
const addressIn = ({ rules }: ProxyChain): string | undefined => /(?:--to-destination|dnat to) (\S+)/.exec(rules.join('\n'))?.[1];

function Chain({ chain, open }: { readonly chain: ProxyChain; readonly open: boolean }): React.JSX.Element {
  const about = useChainDescription(chain);
  const { table, name, rules } = chain;
  return (
    <li data-testid="rules-chain">
      <details open={open}>
        <summary className={styles['name']}>
          <span>{name}</span> <small>{addressIn(chain) ?? table}</small>
        </summary>
        {about.map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
        <ul className={styles['rules']}>
          {rules.slice(0, SHOWN_MAX).map((rule, i) => (
            <li key={rule}>
              <Probability rule={rule} before={rules[i - 1] ?? ''} />
              <Rule text={rule} />
            </li>
          ))}
        </ul>
        <More count={rules.length - SHOWN_MAX} />
      </details>
    </li>
  );
}

/** Shows a rule's share of the connections. The last rule of a group has no probability and takes the remainder. */
function Probability({ rule, before }: { readonly rule: string; readonly before: string }): React.JSX.Element | null {
  const { t } = useTranslation('rules');
  const chance = probabilityOf(rule);
  if (chance === undefined)
    return probabilityOf(before) === undefined ? null : (
      <span className={styles['chance']} title={t('restHint')}>
        {t('rest')}
      </span>
    );
  return (
    <span className={styles['chance']} title={t('chanceHint', { chance })}>
      {chance}
    </span>
  );
}

/** `--probability 0.3333333333` is 1/3. */
function probabilityOf(rule: string): string | undefined {
  const [, probability] = /--probability ([\d.]+)/.exec(rule) ?? [];
  return probability === undefined ? undefined : `1/${Math.round(1 / Number(probability))}`;
}

/** Dims comments and highlights the jump target. Lines wrap only at spaces, because names and options contain hyphens. */
function Rule({ text }: { readonly text: string }): React.JSX.Element {
  const parts = text.split(/(-m comment --comment (?:"[^"]*"|\S+)|(?:-j|goto) \S+| )/);
  return (
    <code>
      {parts.map((part, i) =>
        part === ' ' ? (
          part
        ) : part.startsWith('-m comment') ? (
          <small key={i}>{part}</small>
        ) : i % 2 === 1 ? (
          <strong key={i}>{part}</strong>
        ) : (
          <span key={i}>{part}</span>
        ),
      )}
    </code>
  );
}

type ChainKind = keyof typeof en.about;

/** Matches the name prefixes of iptables chains, nftables chains and virtual servers. */
const CHAIN_KINDS: readonly (readonly [RegExp, ChainKind])[] = [
  [/^nat KUBE-SERVICES|^ services$/, 'services'],
  [/^nat KUBE-NODEPORTS/, 'nodePorts'],
  [/^nat KUBE-FW-|^ firewall-.*\//, 'firewall'],
  [/^nat KUBE-SVC-|^ service-.*\//, 'cluster'],
  [/^nat KUBE-SVL-|^ local-/, 'local'],
  [/^nat KUBE-SEP-|^ endpoint-/, 'endpoint'],
  [/KUBE-MARK-MASQ/, 'marking'],
  [/^filter KUBE-NODEPORTS/, 'healthCheck'],
  [/^filter KUBE-PROXY-FIREWALL/, 'barred'],
  [/^nat KUBE-(?:PORTALS|NODEPORT)-CONTAINER/, 'diverted'],
  [/^ ipset$/, 'sets'],
  [/^ \d/, 'server'],
];

/** Classifies a chain by its name or, if that is ambiguous, by its rules. */
function classifyChain({ table, name }: ProxyChain, text: string, endpoints: number): ChainKind {
  const found = CHAIN_KINDS.find(([pattern]) => pattern.test(`${table} ${name}`))?.[1];
  if (endpoints === 1 && (found === 'cluster' || found === 'local')) return found === 'cluster' ? 'single' : 'singleLocal';
  if (found) return found;
  if (/^KUBE-EXT-|^external-/.test(name)) return text.includes('pod traffic') ? 'externalLocal' : 'external';
  if (/-j DROP|: drop/.test(text)) return 'dropped';
  return /-j REJECT|reject/.test(text) ? 'refused' : 'map';
}

function useChainDescription(chain: ProxyChain): readonly string[] {
  const { t } = useTranslation('rules');
  const text = chain.rules.join('\n');
  const count = new Set(text.match(/KUBE-SEP-\w+|\d+ : /g)).size;
  return [
    t(`about.${classifyChain(chain, text, count)}`, { count, address: addressIn(chain) }),
    ...(text.includes('--probability') ? [t('chances', { count })] : []),
    ...(/--rcheck|saddr @affinity/.test(text) ? [t('sticky')] : []),
  ];
}
