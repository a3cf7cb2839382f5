// The host control plane: the path of one template through its policy and binding to the Works.
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { HOST_CLUSTER } from '#lib/kubernetes/federation.ts';
import { FAILOVER_MANIFEST, federationExample } from '#lib/catalog/federation.ts';
import type { FederationAnswer, PolicyCard, PropagationPath, WorkCard } from '#protocol/index.ts';
import { workAnchor } from '#app/scenes/motion/sections/federation.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { Button, IconButton } from '../../kit/Button.tsx';
import { Chip, Note, ObjectCard, Zone } from '../../diagram/Card.tsx';
import { KindIcon } from '../../diagram/icons.tsx';
import { applyOnHost, enterCluster, runOnHost } from './actions.ts';
import styles from './Federation.module.css';

interface CardProps {
  readonly id: 'template' | 'policy' | 'binding';
  readonly kind: string;
  readonly object: { readonly key: string; readonly name: string } | undefined;
  readonly children: ReactNode;
}

function Card({ id, kind, object, children }: CardProps): React.JSX.Element {
  return (
    <ObjectCard
      anchor={id}
      kind={kind}
      icon={<KindIcon kind={kind} />}
      name={object?.name}
      objectKey={object?.key}
      isAbsent={!object}
      data-testid={`federation-${id}`}
    >
      <div className={styles['line']}>{children}</div>
    </ObjectCard>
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
      <IconButton
        small
        look="outlined"
        icon="minus"
        data-no-export
        label={t('fewer')}
        unavailable={replicas === 0}
        onClick={() => scale(replicas - 1)}
      />
      <Note tone="identity">{t('replicas', { count: replicas })}</Note>
      <IconButton
        small
        look="outlined"
        icon="add"
        label={t('more')}
        data-testid="federation-scale-up"
        data-no-export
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
function Shares({
  binding,
  members,
}: {
  readonly binding: NonNullable<PropagationPath['binding']>;
  readonly members: readonly string[];
}): ReactNode {
  const { t } = useTranslation('federation');
  if (binding.state !== 'scheduled')
    return <Note tone={binding.state === 'noFit' ? 'bad' : undefined}>{t(`binding.${binding.state}`)}</Note>;
  return members.map((member) => {
    const target = binding.targets.find(({ name }) => name === member);
    return (
      <Chip key={member} tone={target ? 'identity' : 'soft'} title={member} style={{ flexGrow: target && (target.replicas ?? 1) }}>
        {target ? (target.replicas ?? '✓') : 0}
      </Chip>
    );
  });
}

const TROUBLES: readonly string[] = ['failed', 'evicting', 'deleting'];

function Work({ member, work }: { readonly member: string; readonly work: WorkCard | undefined }): ReactNode {
  const { t } = useTranslation('federation');
  const state = work?.state ?? 'none';
  return (
    <ObjectCard
      size="line"
      anchor={workAnchor(member)}
      kind={work && 'Work'}
      name={work?.replicas !== undefined && t('replicas', { count: work.replicas })}
      aside={<Note tone={TROUBLES.includes(state) ? 'bad' : undefined}>{t(`work.${state}`)}</Note>}
      objectKey={work?.key}
      isAbsent={!work}
      title={work?.error}
      data-testid={`work-${member}`}
      data-state={state}
    />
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
      data-control
      onClick={toggle}
    >
      {t('failover')} <Chip tone={isOn ? 'good' : 'soft'}>{t(isOn ? 'on' : 'off')}</Chip>
    </Button>
  );
}

interface HostProps {
  readonly federation: FederationAnswer;
  readonly path: PropagationPath | undefined;
  readonly onChoose: (key: string) => void;
}

function HostHeader({ federation: { paths, failoverPolicies }, path, onChoose }: HostProps): React.JSX.Element {
  const { t } = useTranslation('federation');
  const isIllustration = useViewRules((rules) => rules.isIllustration);
  return (
    <div className={styles['line']}>
      <h2 data-anchor="host">
        {t('host')} <Note>{HOST_CLUSTER}</Note>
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
      {isIllustration && failoverPolicies.length > 0 && <Chip tone="warn">{t('failoverPolicy')}</Chip>}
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

export function Host({ federation, path, onChoose }: HostProps): React.JSX.Element {
  const { t } = useTranslation('federation');
  const members = federation.members.map(({ name }) => name);
  const { template, binding, works = {} } = path ?? {};
  const policy = path ? path.policy : federation.policies[0];
  return (
    <Zone data-testid="federation-host" workload={template && `${template.namespace}/${template.name}`}>
      <HostHeader federation={federation} path={path} onChoose={onChoose} />
      <div className={styles['path']}>
        <Card kind={template?.kind ?? t('template')} object={template} id="template">
          {template ? (
            <Replicas template={template} />
          ) : (
            <Button small look="primary" data-testid="federation-example" onClick={() => applyOnHost(federationExample(members))}>
              {t('example')}
            </Button>
          )}
        </Card>
        <Card kind="PropagationPolicy" object={policy} id="policy">
          {policy ? <PolicyFacts policy={policy} /> : t('none')}
        </Card>
        <Card kind="ResourceBinding" object={binding} id="binding">
          {binding ? <Shares binding={binding} members={members} /> : t('none')}
        </Card>
      </div>
      <div className={styles['columns']}>
        {members.map((member) => (
          <Work key={member} member={member} work={works[member]} />
        ))}
      </div>
    </Zone>
  );
}
