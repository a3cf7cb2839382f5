import { useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isQuiet } from '../../../protocol/index.ts';
import type { NetworkAnswer, RequestPath } from '../../../protocol/index.ts';
import { useWorld } from '../../../state/store.ts';
import { useViews } from '../../../state/views.ts';
import { sceneOf, shortName } from '../../../view/network/scene.ts';
import { useAnswer } from '../../actions/useAnswer.ts';
import { Button } from '../../kit/Button.tsx';
import { usePreferences } from '../../kit/preferences.ts';
import { useSize } from '../../kit/useSize.ts';
import { usePortrait } from '../../kit/portrait.ts';
import { runExample } from './actions.ts';
import { Drawing } from './Drawing.tsx';
import { HopDetail, HopList, RequestPicker } from './Hops.tsx';
import styles from './Network.module.css';
import { useHopText } from './texts.ts';
import { ProxyMode, SendForm } from './Toolbar.tsx';

/** Makes the smallest text 18 px. */
const PRESENTER_ZOOM = 1.5;
const HOP_MS = 1300;
/** Below this height, the explanation of a hop moves beside the drawing. */
const LOW_HEIGHT = 400;
const PORTRAIT_DRAWING_HEIGHT = 330;

/** One request, hop by hop, on a drawing of the nodes. */
export function NetworkView(): React.JSX.Element {
  const { t } = useTranslation('network');
  const view = useRef<HTMLDivElement>(null);
  const zoom = usePreferences((state) => state.presenter) ? PRESENTER_ZOOM : 1;
  const isPortrait = usePortrait();
  const isLow = useSize(view).height / zoom < LOW_HEIGHT && !isPortrait;
  // The selected request stays selected only until the user sends another.
  const [picked, setPicked] = useState<{ readonly id: number; readonly inputs: number }>();
  const inputs = useWorld((state) => state.model.inputs.length);
  const answer = useAnswer({ type: 'network', request: picked?.inputs === inputs ? picked.id : undefined }, true);
  const path = answer?.path;
  const [active, select] = useActiveHop(path);
  const hop = path?.hops[active];
  const detail = hop && <HopDetail index={active} hop={hop} />;
  return (
    <div ref={view} className={styles['view']} data-testid="network" data-low={isLow || undefined}>
      {answer && (
        <div className={styles['content']} style={{ zoom }}>
          <div className={styles['toolbar']} data-no-export>
            <SendForm answer={answer} onSend={() => setPicked(undefined)} />
            {answer.proxyConfig !== undefined && <ProxyMode config={answer.proxyConfig} />}
          </div>
          <div className={styles['main']}>
            <FittedDrawing answer={answer} active={active} isPortrait={isPortrait} />
            {!isLow && detail}
          </div>
          <section className={styles['side']} aria-label={t('request')}>
            {path ? (
              <>
                {(!isLow || zoom === 1) && (
                  <RequestPicker requests={answer.requests} shown={path.id} onPick={(id) => setPicked({ id, inputs })} />
                )}
                <Verdict path={path} />
                <HopList hops={path.hops} active={active} follows={!isPortrait} onSelect={select} />
                {isLow && detail}
              </>
            ) : (
              <Invitation />
            )}
          </section>
        </div>
      )}
    </div>
  );
}

/** Walks through the hops of each new request once, until the user selects one. */
function useActiveHop(path: RequestPath | undefined): readonly [number, (index: number) => void] {
  const [cursor, setCursor] = useState({ id: 0, index: 0, isHeld: false });
  const { id = 0, hops = [], isBackground = false } = path ?? {};
  const last = hops.length - 1;
  // Background requests arrive too quickly to animate, so start them at the last hop.
  const { index, isHeld } = cursor.id === id ? cursor : { index: isBackground ? last : 0, isHeld: false };
  const isWalking = !isHeld && index < last;
  useEffect(() => {
    if (!isWalking) return undefined;
    const timer = setTimeout(() => setCursor({ id, index: index + 1, isHeld: false }), HOP_MS);
    return () => clearTimeout(timer);
  }, [id, index, isWalking]);
  return [Math.min(index, last), (chosen) => setCursor({ id, index: chosen, isHeld: true })];
}

interface FittedDrawingProps {
  readonly answer: NetworkAnswer;
  readonly active: number;
  readonly isPortrait: boolean;
}

function FittedDrawing({ answer, active, isPortrait }: FittedDrawingProps): React.JSX.Element {
  const space = useRef<HTMLDivElement>(null);
  const { width, height: free } = useSize(space);
  const height = isPortrait ? PORTRAIT_DRAWING_HEIGHT : free;
  const podsByNode = useWorld((state) => state.model.podsByNode);
  const showSystem = useViews((state) => state.showSystem);
  const { nodes, path } = answer;
  const scene = useMemo(
    () => sceneOf({ nodes, path, podsByNode, showSystem, width, height }),
    [nodes, path, podsByNode, showSystem, width, height],
  );
  return (
    <div ref={space} className={styles['space']}>
      {width > 0 && <Drawing scene={scene} answer={answer} hops={path?.hops ?? []} active={active} />}
    </div>
  );
}

/** Says in one line how the request ended, and whether the user has acted on the cluster since. */
function Verdict({ path: { hops, result, atUs } }: { readonly path: RequestPath }): React.JSX.Element {
  const { t } = useTranslation('network');
  const text = useHopText();
  const isEarlier = useWorld(({ model }) =>
    model.inputs.some((given) => given.atUs > atUs && given.position <= model.position && !isQuiet(given.input)),
  );
  const last = hops.at(-1);
  const state = last?.failed ? 'failed' : result;
  const { pod = '', status } = last?.params ?? {};
  const success = last?.code.startsWith('reply') ? t('verdict.answered', { pod: shortName(String(pod)) }) : t('verdict.done');
  return (
    <p className={styles['verdict']} role="status" data-testid="network-verdict" data-result={state} data-earlier={isEarlier || undefined}>
      {isEarlier && t('earlier')}
      {last?.failed
        ? t('verdict.failed', { number: hops.length, reason: text(last, 'title') })
        : state === 'answered'
          ? success
          : t('verdict.pending')}
      {state === 'answered' && status ? ` · ${status}` : ''}
    </p>
  );
}

function Invitation(): React.JSX.Element {
  const { t } = useTranslation('network');
  const [isRunning, setRunning] = useState(false);
  const run = (): void => {
    setRunning(true);
    void runExample().then(() => setRunning(false));
  };
  return (
    <div className={styles['invitation']}>
      <h2>{t('empty.title')}</h2>
      <p>{t('empty.text')}</p>
      <Button look="primary" icon="play" unavailable={isRunning} data-testid="network-example" onClick={run}>
        {t(isRunning ? 'empty.running' : 'empty.example')}
      </Button>
      <small>{t('empty.creates')}</small>
    </div>
  );
}
