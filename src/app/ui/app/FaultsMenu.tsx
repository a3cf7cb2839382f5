import { useTranslation } from 'react-i18next';
import { useChaos } from '#app/state/chaos-switch.ts';
import { FAULTS_BUTTON_ID } from '../actions/layout.ts';
import type { FramePort } from '../actions/session/frame-port.ts';
import { Button } from '../kit/Button.tsx';
import { Menu, MenuHeading } from '../kit/Menu.tsx';
import { FaultItems } from './FaultItems.tsx';

/** The menu of available faults: stop a node, kill a container, cut a link, slow down etcd. */
export function FaultsMenu({ port }: { readonly port: FramePort | undefined }): React.JSX.Element {
  const { t } = useTranslation('faults');
  const isChaos = useChaos((state) => state.isOn);
  return (
    <Menu
      align="end"
      trigger={
        <Button id={FAULTS_BUTTON_ID} icon="fault" data-testid="faults" {...(isChaos && { look: 'primary' })}>
          <span data-wide-label>{t(isChaos ? 'chaosOn' : 'label')}</span>
        </Button>
      }
    >
      <MenuHeading>{port === undefined ? t('notRunning') : t('explain')}</MenuHeading>
      {port !== undefined && <FaultItems port={port} />}
    </Menu>
  );
}
