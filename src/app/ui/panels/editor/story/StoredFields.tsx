import { memo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useShown } from '#app/state/shown.ts';
import { useFollowedPod } from '#app/state/followed-pod.ts';
import { readStored, writeStored } from '#app/state/storage.ts';
import { storedFields } from '#app/scenes/file/stored-fields.ts';
import { useAnswer } from '#app/ui/actions/useAnswer.ts';
import { useFrame } from '#app/ui/actions/useFrame.ts';
import { IconButton } from '#app/ui/kit/Button.tsx';
import styles from './StoredFields.module.css';
import { useAfterPaint } from '#app/ui/kit/useAfterPaint.ts';

const PREFERENCE = 'storedFields';

/** Returns the key of the followed pod while it is stored. The outcome follows no pod, so it keeps that of the steps before it. */
function useShownPod(): string | undefined {
  const followed = useFollowedPod();
  const inputIndex = useFrame()?.inputIndex;
  const [last, setLast] = useState({ key: followed, inputIndex });
  if (followed !== undefined && (followed !== last.key || inputIndex !== last.inputIndex)) setLast({ key: followed, inputIndex });
  const key = followed ?? (inputIndex !== undefined && inputIndex === last.inputIndex ? last.key : undefined);
  return useShown(({ model }) => (key !== undefined && model.pods.has(key.slice('pods/'.length)) ? key : undefined));
}

function Rows({ podKey }: { readonly podKey: string }): React.JSX.Element {
  const { t } = useTranslation('editor');
  const pod = useAnswer({ type: 'object', key: podKey });
  const owners = pod?.owners.filter(({ key }) => key !== podKey) ?? [];
  const owner = useAnswer({ type: 'object', key: owners[0]?.key ?? podKey });
  const workload = useAnswer({ type: 'object', key: owners.at(-1)?.key ?? podKey });
  const fields =
    pod?.object && owner && workload ? storedFields({ pod: pod.object, owner: owners[0] && owner.object, workload: workload.object }) : [];
  return (
    <ul className={styles['rows']}>
      {fields.map(({ name, value, writer }) => (
        <li key={`${name} ${value}`} className={styles['row']} data-testid={`stored-field-${name}`} data-writer={writer}>
          <code title={value}>
            <span className={styles['name']}>{name}:</span> {value}
          </code>
          <span className={styles['writer']}>{writer === 'owner' ? owners[0]?.kind : t(`story.who.${writer}`)}</span>
        </li>
      ))}
    </ul>
  );
}

const Fields = memo(function Fields({ podKey }: { readonly podKey: string }): React.JSX.Element {
  const { t } = useTranslation('editor');
  const [isOpen, setOpen] = useState(() => readStored(PREFERENCE) !== 'closed');
  const toggle = (): void => {
    writeStored(PREFERENCE, isOpen ? 'closed' : undefined);
    setOpen(!isOpen);
  };
  const title = t('story.stored', { name: podKey.split('/').at(-1) });
  return (
    <div className={styles['panel']} role="group" aria-label={title} data-testid="stored-fields">
      <div className={styles['head']}>
        <b title={title}>{title}</b>
        {isOpen && <span>{t('story.writtenBy')}</span>}
        <IconButton
          small
          icon={isOpen ? 'close' : 'unfoldUp'}
          label={t(isOpen ? 'story.hide' : 'story.show')}
          aria-expanded={isOpen}
          data-testid="stored-fields-toggle"
          onClick={toggle}
        />
      </div>
      {isOpen && <Rows podKey={podKey} />}
    </div>
  );
});

/** The followed pod's fields in etcd, and the writer of each. When it is closed, its heading remains. */
export function StoredFields(): React.ReactNode {
  // The editor makes room for the fields, which is too much work for the step's first frame.
  const podKey = useAfterPaint(useShownPod());
  return podKey !== undefined && <Fields podKey={podKey} />;
}
