// The host control plane: the path of one template through its policy and binding to the Works.
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { HOST_CLUSTER } from '../../../base/federation.ts';
import { FAILOVER_MANIFEST, federationExample } from '../../../catalog/federation.ts';
import type { FederationAnswer, PolicyCard, PropagationPath, WorkCard } from '../../../protocol/index.ts';
import { identityOf } from '../../../state/identity.ts';
import { Button, IconButton } from '../../kit/Button.tsx';
import { Icon } from '../../kit/Icon.tsx';
import { inspect } from '../../actions/objects.ts';
import { applyOnHost, enterCluster, runOnHost } from './actions.ts';
import styles from './Federation.module.css';
import { Wires } from './Wires.tsx';

type Focus = readonly string[];
/** The centre of the binding's card, which is the last of three columns. */
const BINDING_X = 250 / 3;

interface CardProps {
  readonly kind: string;
  readonly object: { readonly key: string; readonly name: string } | undefined;
  readonly focus: Focus;
  readonly testId: string;
  readonly isProblem?: boolean;
  readonly children: ReactNode;
}

function Card({ kind, object, focus, testId, isProblem, children }: CardProps): React.JSX.Element {
  return (
    <div
      className={styles['card']}
      data-testid={testId}
      data-absent={!object || undefined}
      data-now={(object && focus.includes(object.key)) || undefined}
      data-problem={isProblem || undefined}
    >
      {object ? (
        <button type="button" className={styles['title']} onClick={() => inspect(object.key)}>
          {kind} <span>{object.name}</span>
        </button>
      ) : (
        <span className={styles['title']}>{kind}</span>
      )}
      <div className={styles['facts']}>{children}</div>
    </div>
  );
}

function Replicas({ template }: { readonly template: PropagationPath['template'] }): ReactNode {
  const { t } = useTranslation('federation');
  const { kind, namespace, name, replicas } = template;
  if (replicas === undefined) return t('template');
  const scope = namespace === 'default' ? [] : ['-n', namespace];
  const scale = (count: number): void => runOnHost(['scale', kind.toLowerCase(), name, `--replicas=${count}`, ...scope]);
  return (
    <>
      <IconButton small look="outlined" icon="minus" label={t('fewer')} unavailable={replicas === 0} onClick={() => scale(replicas - 1)} />
      <b className={styles['count']}>{t('replicas', { count: replicas })}</b>
      <IconButton
        small
        look="outlined"
        icon="add"
        label={t('more')}
        data-testid="federation-scale-up"
        onClick={() => scale(replicas + 1)}
      />
    </>
  );
}

function PolicyFacts({ policy: { mode, targets } }: { readonly policy: PolicyCard }): ReactNode {
  const { t } = useTranslation('federation');
  return (
    <>
      {t(`mode.${mode}`)}
      <b>{mode === 'Divided' ? targets.map(({ weight }) => weight).join(' : ') : `×${targets.length}`}</b>
    </>
  );
}

/** Draws each member's share as a bar, in the order of the columns below. */
function Shares({ binding, members }: { readonly binding: NonNullable<PropagationPath['binding']>; readonly members: Focus }): ReactNode {
  const { t } = useTranslation('federation');
  if (binding.state !== 'scheduled') return t(`binding.${binding.state}`);
  return members.map((member) => {
    const target = binding.targets.find(({ name }) => name === member);
    return (
      <span
        key={member}
        className={styles['share']}
        title={member}
        data-empty={!target || undefined}
        style={{ flexGrow: target?.replicas ?? 1 }}
      >
        {target ? (target.replicas ?? <Icon name="check" size={12} />) : 0}
      </span>
    );
  });
}

function Work({ member, work, focus }: { readonly member: string; readonly work: WorkCard | undefined; readonly focus: Focus }): ReactNode {
  const { t } = useTranslation('federation');
  const common = { className: styles['work'], 'data-testid': `work-${member}`, 'data-state': work?.state ?? 'none' };
  if (!work) return <div {...common}>{t('work.none')}</div>;
  return (
    <button type="button" {...common} data-now={focus.includes(work.key) || undefined} title={work.error} onClick={() => inspect(work.key)}>
      <b>Work</b>
      {work.replicas !== undefined && <b className={styles['count']}>{t('replicas', { count: work.replicas })}</b>}
      <span>{t(`work.${work.state}`)}</span>
    </button>
  );
}

function FailoverSwitch({ policies }: { readonly policies: readonly string[] }): React.JSX.Element {
  const { t } = useTranslation('federation');
  const isOn = policies.length > 0;
  const toggle = (): void => (isOn ? runOnHost(['delete', 'clustertaintpolicy', ...policies]) : applyOnHost(FAILOVER_MANIFEST));
  return (
    <Button
      small
      look="outlined"
      role="switch"
      aria-checked={isOn}
      hint={t('failoverHint')}
      data-testid="federation-failover"
      onClick={toggle}
    >
      <span className={styles['switch']} data-on={isOn || undefined} />
      {t('failover')} <b>{t(isOn ? 'on' : 'off')}</b>
    </Button>
  );
}

interface HostProps {
  readonly federation: FederationAnswer;
  readonly path: PropagationPath | undefined;
  readonly focus: Focus;
  readonly onChoose: (key: string) => void;
}

function HostHeader({ federation: { paths, failoverPolicies }, path, onChoose }: Omit<HostProps, 'focus'>): React.JSX.Element {
  const { t } = useTranslation('federation');
  return (
    <div className={styles['header']}>
      <h2>
        {t('host')} <span>{HOST_CLUSTER}</span>
      </h2>
      {paths.length > 1 && (
        <select
          aria-label={t('chooseTemplate')}
          value={path?.template.key}
          data-no-export
          onChange={(event) => onChoose(event.target.value)}
        >
          {paths.map(({ template }) => (
            <option key={template.key} value={template.key}>
              {template.kind} {template.namespace === 'default' ? template.name : `${template.namespace}/${template.name}`}
            </option>
          ))}
        </select>
      )}
      <FailoverSwitch policies={failoverPolicies} />
      <Button
        small
        look="outlined"
        aria-label={t('enter', { cluster: HOST_CLUSTER })}
        data-testid={`enter-${HOST_CLUSTER}`}
        data-no-export
        onClick={() => void enterCluster(HOST_CLUSTER)}
      >
        {t('enterShort')}
      </Button>
    </div>
  );
}

export function Host({ federation, path, focus, onChoose }: HostProps): React.JSX.Element {
  const { t } = useTranslation('federation');
  const members = federation.members.map(({ name }) => name);
  const { template, binding, works = {} } = path ?? {};
  const policy = path ? path.policy : federation.policies[0];
  const arrow = (to: { readonly key: string } | undefined): ReactNode => (
    <span className={styles['arrow']} data-state={to ? (focus.includes(to.key) ? 'now' : 'on') : 'none'} />
  );
  const wires = members.map((member) => {
    const isTarget = binding?.targets.some(({ name }) => name === member);
    return { member, state: focus.includes(works[member]?.key ?? '') ? 'now' : isTarget ? 'on' : 'none' } as const;
  });
  return (
    <div className={styles['host']} data-identity={template && identityOf(`${template.namespace}/${template.name}`)}>
      <HostHeader federation={federation} path={path} onChoose={onChoose} />
      <div className={styles['path']}>
        <Card kind={template?.kind ?? t('template')} object={template} focus={focus} testId="federation-template">
          {template ? (
            <Replicas template={template} />
          ) : (
            <Button small look="primary" data-testid="federation-example" onClick={() => applyOnHost(federationExample(members))}>
              {t('example')}
            </Button>
          )}
        </Card>
        {arrow(policy)}
        <Card kind="PropagationPolicy" object={policy} focus={focus} testId="federation-policy">
          {policy ? <PolicyFacts policy={policy} /> : t('none')}
        </Card>
        {arrow(binding)}
        <Card kind="ResourceBinding" object={binding} focus={focus} testId="federation-binding" isProblem={binding?.state === 'noFit'}>
          {binding ? <Shares binding={binding} members={members} /> : t('none')}
        </Card>
      </div>
      <Wires name="binding" wires={wires} hub={{ x: BINDING_X, side: 'top' }} />
      <div className={styles['columns']}>
        {members.map((member) => (
          <Work key={member} member={member} work={works[member]} focus={focus} />
        ))}
      </div>
    </div>
  );
}
