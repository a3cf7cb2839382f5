import { useTranslation } from 'react-i18next';
import { useShown } from '#app/state/shown.ts';
import { keyOfEtcdKey } from '#app/state/objects.ts';
import { lacksQuorum, runningMembers } from '#app/scenes/diagram/quorum.ts';
import { MEMBERS } from '#app/scenes/flow/scene.ts';
import { Note } from '../../diagram/Card.tsx';
import { ExplorerLink } from '../../diagram/ExplorerLink.tsx';
import styles from './Card.module.css';
import { Card } from './Card.tsx';
import type { CardData } from './flow-nodes.ts';
import { useIsDetailed } from './focus.ts';
import { inspectComponent, inspectObject } from '../../actions/inspect.ts';
import { Members } from './Members.tsx';
import { ObjectTree } from './ObjectTree.tsx';

/** The height taken by the card's border, padding and header. */
const FRAME = { roomy: 62, tight: 38, low: 28, sideways: 5 } as const;
/** In a card that is lower than `below`, the heading takes this width beside the objects. */
const SIDEWAYS = { below: 100, headingWidth: 62 } as const;

/** etcd, with the user's objects. At the deeper levels it also shows its revision and the last key written. */
export function EtcdCard({ actor, box, scene }: CardData): React.JSX.Element {
  const { t } = useTranslation('stage');
  const isDetailed = useIsDetailed();
  const hasMembers = scene.members.length > 0;
  const isLow = scene.variant === 'low';
  const isSideways = isLow && box.height < SIDEWAYS.below && !hasMembers && !isDetailed && !scene.open;
  const frame = isSideways ? FRAME.sideways : FRAME[isLow ? 'low' : scene.isTight ? 'tight' : 'roomy'];
  const taken = hasMembers ? MEMBERS.top + MEMBERS.height + MEMBERS.lane + 8 : frame;
  return (
    <Card
      actor={actor}
      title="etcd"
      hasMembers={hasMembers}
      isSideways={isSideways}
      hint={t('etcd.hint')}
      purpose={isDetailed ? <LastWrite /> : <Purpose isReplicated={scene.plane !== undefined} />}
      aside={
        <>
          {isDetailed && <Counters />}
          {(hasMembers || scene.plane) && <ExplorerLink panel="raft" />}
        </>
      }
    >
      {hasMembers && <Members />}
      {box.height > taken && <ObjectTree height={box.height - taken} width={box.width - (isSideways ? SIDEWAYS.headingWidth : 0)} />}
    </Card>
  );
}

/** Says what etcd is for or, once a member has stopped, whether the others are enough. */
function Purpose({ isReplicated }: { readonly isReplicated: boolean }): React.ReactNode {
  const { t } = useTranslation('stage');
  const members = useShown((state) => state.model.facts.etcd.members);
  const running = runningMembers(members);
  if (running === members.length) return t(isReplicated ? 'etcd.replicated' : 'purpose.etcd');

  const isLost = lacksQuorum(members);
  return (
    <Note tone={isLost ? 'bad' : 'good'} data-testid="etcd-majority">
      {t('etcd.running', { running, all: members.length, verdict: t(isLost ? 'etcd.noMajority' : 'etcd.majority') })}
    </Note>
  );
}

function Counters(): React.JSX.Element {
  const { t } = useTranslation('stage');
  const { members, revision } = useShown((state) => state.model.facts.etcd);
  const term = Math.max(...members.map((member) => member.term));
  const counters = [
    ...(members.length > 0 ? [{ text: t('etcd.term', { term }), hint: t('etcd.termHint') }] : []),
    { text: t('etcd.revision', { revision }), hint: t('etcd.revisionHint') },
  ];
  return <span title={counters.map(({ hint }) => hint).join('\n')}>{counters.map(({ text }) => text).join(' · ')}</span>;
}

/** Shows the last key written, and earlier keys on hover. */
function LastWrite(): React.ReactNode {
  const { t } = useTranslation('stage');
  const recent = useShown((state) => state.model.facts.etcd.recent);
  const [last] = recent;
  if (!last) return t('purpose.etcd');
  const open = (): void => {
    const key = keyOfEtcdKey(useShown.getState().model, last.key);
    if (key === undefined) inspectComponent('etcd');
    else inspectObject(key);
  };
  return (
    <button
      type="button"
      className={styles['link']}
      title={recent.map(({ revision, type, key }) => `${revision} ${type} ${key}`).join('\n')}
      onClick={open}
    >
      {`${last.type} ${last.key.replace(/^\/registry\//, '')}`}
    </button>
  );
}
