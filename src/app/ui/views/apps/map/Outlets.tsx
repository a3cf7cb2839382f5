// The lines at the bottom of a card, each of which names the edge that starts at it.
import { useTranslation } from 'react-i18next';
import type { Finding } from '#protocol/diagnosis.ts';
import type { Call } from '#protocol/index.ts';
import type { MapEdge, Outlet } from '#app/scenes/apps/map/edge.ts';
import { usePlaceOfFinding } from '#app/ui/actions/verdict.ts';
import { Breakable } from '#app/ui/diagram/Breakable.tsx';
import { PictureReason } from '#app/ui/diagram/findings/PictureReason.tsx';
import { wordsOf } from '#app/ui/diagram/findings/texts.ts';
import { Handles } from './Handles.tsx';
import styles from './Map.module.css';
import { showSetting } from './show-setting.ts';

/** A note that is explained elsewhere must not be marked as a problem. */
function Reason({ finding }: { readonly finding: Finding }): React.ReactNode {
  const { t } = useTranslation('apps');
  const isExplainedHere = usePlaceOfFinding(finding.id) === 'picture';
  return finding.verdict === 'problem' || isExplainedHere ? <PictureReason finding={finding} /> : t('map.hasNote');
}

interface CallProps {
  readonly edge: MapEdge;
  readonly outlet: Outlet;
  readonly call: Call;
}

function CallOutlet({ edge, outlet, call }: CallProps): React.JSX.Element {
  const { t } = useTranslation('apps');
  const { id, calls, finding, isTargetAtFault } = outlet;
  const { caller, setting, service, targets, isFromBrowser } = call;
  const address = call.address || (service ?? targets[0])?.name || t('map.secretAddress');
  const reason = finding && wordsOf(finding).headline;

  // With a wrong password the address is right, so the line names the setting that is not.
  const password = finding?.cause?.code === 'callPassword' ? finding.cause.params.setting : undefined;
  const settings = password ? [password] : [...new Set(calls.flatMap((each) => each.setting ?? []))];
  const certainSentence = edge.isStated ? 'map.setToCall' : 'map.calls';
  const ownSentence = edge.isPossible ? 'map.mayCall' : certainSentence;
  const sentence = t(isFromBrowser ? 'map.browserCalls' : ownSentence, { caller: caller.name, address });
  const hint = [settings.join(', '), sentence, reason, setting && t('map.goToLine')].filter(Boolean).join('\n');

  return (
    <div
      className={styles['outlet']}
      data-state={edge.state}
      data-testid="call"
      data-setting={setting}
      data-optional={!finding || undefined}
    >
      <button type="button" title={hint} onClick={() => showSetting(outlet)}>
        {isFromBrowser && <span className={styles['address']}>{t('map.pageOf', { caller: caller.name })}</span>}
        <code>
          <Breakable text={settings[0] ?? t('map.requests')} />
          {settings.length > 1 && ` +${settings.length - 1}`}
        </code>
        <span className={styles['address']}>{isTargetAtFault ? t('map.noAnswer') : `→ ${address}`}</span>
        <Handles type="source" of={id} />
      </button>
      {finding && !isTargetAtFault && (
        <p className={styles['reason']} data-testid="call-reason">
          <Reason finding={finding} />
        </p>
      )}
      {edge.state === 'broken' && calls.every(({ isOnlyLogged }) => isOnlyLogged) && (
        <p className={styles['reason']} data-testid="call-only-logged">
          {t('map.onlyLogged')}
        </p>
      )}
    </div>
  );
}

export function Outlets({ edges }: { readonly edges: readonly MapEdge[] }): React.ReactNode {
  return edges.map((edge) => {
    const { outlet } = edge;
    const call = outlet?.calls[0];
    if (outlet && call) return <CallOutlet key={edge.id} edge={edge} outlet={outlet} call={call} />;

    return (
      <div key={edge.id} className={styles['outlet']} data-main={edge.isMainWayIn || undefined}>
        <span>
          {outlet?.entrance}
          {outlet?.address && <span className={styles['address']}>{outlet.address}</span>}
          <Handles type="source" of={edge.id} />
        </span>
      </div>
    );
  });
}
