import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { APP_PICTURES, useViews } from '../../../state/views.ts';
import { isWatching } from '../../../state/watch.ts';
import { offerTrials } from '../../actions/trials/offer.ts';
import { ViewHeader } from '../../diagram/ViewHeader.tsx';
import { Button, IconButton } from '../../kit/Button.tsx';
import { lazyComponent } from '../../kit/lazy.tsx';
import styles from './Apps.module.css';
import { CallSourcesDialog } from './call-sources/CallSourcesDialog.tsx';
import { EditDialog } from './EditDialog.tsx';
import { ObjectList } from './ObjectList.tsx';
import { Objects } from './Objects.tsx';
import { Labels } from './topics/Labels.tsx';
import { Roles } from './topics/Roles.tsx';
import { Schedules } from './topics/Schedules.tsx';
import { Settings } from './topics/Settings.tsx';

const Release = lazyComponent(async () => (await import('./release/ReleasePicture.tsx')).ReleasePicture, { preload: false });
const Trials = lazyComponent(async () => (await import('./trials/TrialsPanel.tsx')).TrialsPanel, { preload: false });

const PICTURES = {
  objects: Objects,
  settings: Settings,
  labels: Labels,
  roles: Roles,
  schedules: Schedules,
  release: Release,
  trials: Trials,
};

/** The user's objects at the playhead, or one topic of them. */
export function AppsView(): React.JSX.Element {
  const { t } = useTranslation('apps');
  const picture = useViews((state) => state.appPicture);
  const [isList, setList] = useState(false);
  const Picture = isList ? ObjectList : PICTURES[picture];
  const showsTrials = picture === 'trials' && !isList;
  const toggleTrials = (): void => {
    setList(false);
    if (showsTrials) useViews.setState({ appPicture: 'objects' });
    else offerTrials();
  };
  return (
    <div className={styles['view']} data-testid="apps">
      <ViewHeader>
        {!isWatching && (
          <Button
            small
            look="outlined"
            hint={t('trials.hint')}
            aria-pressed={showsTrials}
            data-auto-hide
            data-testid="trials-open"
            onClick={toggleTrials}
          >
            {t('trials.name')}
          </Button>
        )}
        <select
          value={picture}
          aria-label={t('picture')}
          data-testid="apps-picture"
          onChange={({ target }) => {
            setList(false);
            useViews.setState({ appPicture: APP_PICTURES[target.selectedIndex] ?? 'objects' });
          }}
        >
          {APP_PICTURES.map((id) => (
            <option key={id} value={id} hidden={id === 'trials'}>
              {t(`${id}.name`)}
            </option>
          ))}
        </select>
        <IconButton
          small
          icon="list"
          label={t('showList')}
          aria-pressed={isList}
          data-testid="apps-as-list"
          onClick={() => setList(!isList)}
        />
      </ViewHeader>
      <Picture />
      <EditDialog />
      <CallSourcesDialog />
    </div>
  );
}
