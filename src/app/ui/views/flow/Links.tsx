import { useTranslation } from 'react-i18next';
import { useShown } from '#app/state/shown.ts';
import { centreOf, pointAt, sideways } from '#app/scenes/diagram/curve.ts';
import { partOf } from '#app/scenes/flow/machines.ts';
import { curveBetween, trunkOf } from '#app/scenes/flow/routes.ts';
import type { Scene } from '#app/scenes/flow/scene.ts';
import { Edge, EdgeLayer } from '../../diagram/Edge.tsx';
import { useInject } from '../../actions/useInject.ts';
import styles from './Stage.module.css';
import { isRunning } from './setup/machines.ts';
import { useIsPartReached } from './useIsPartReached.ts';
import { MINOR_CHIP } from './ComponentCard.tsx';
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import { API_LOAD_BALANCER } from '#lib/kubernetes/control-plane.ts';

/** The idle connections: every component talks to the API server, and only the API server talks to etcd. */
export function Links({ scene }: { readonly scene: Scene }): React.JSX.Element {
  const faults = useShown((state) => state.model.facts.faults);
  const member = useShown((state) => state.model.facts.etcd.members.find(({ serves }) => serves)?.id);
  const setup = useShown((state) => state.model.facts.setup);
  const servers = useShown((state) => state.model.facts.controlPlane?.servers);
  const clients = [
    ...scene.cards
      .filter(({ role }) => role !== 'api' && !(scene.plane && role === 'store'))
      .map(({ id, role }) => (role === 'store' ? (member ?? id) : id)),
    ...(scene.level === 'parts' ? scene.tiles.map(({ node }) => `kubelet/${node}`) : []),
  ];
  const pairs = [
    ...(scene.plane || scene.cards.some(({ role }) => role === 'api') ? clients.map((client) => [client, 'kube-apiserver'] as const) : []),
    ...(scene.plane?.machines ?? []).flatMap(({ name, parts }) =>
      parts.map(({ id }) =>
        kindOf(id) === 'kube-apiserver' ? ([API_LOAD_BALANCER, id] as const) : ([id, `kube-apiserver/${name}`] as const),
      ),
    ),
  ];
  const isChipReached = useIsPartReached(MINOR_CHIP);
  const faultOf = (a: string, b: string): 'cut' | 'slow' | undefined => {
    if (a === API_LOAD_BALANCER) return servers?.some(({ id, isHealthy }) => id === b && !isHealthy) ? 'cut' : undefined;
    const fault = faults.find((each) => [each.a, each.b].includes(a) && [each.a, each.b].some((end) => end === b || end === kindOf(b)));
    return fault && (fault.cut ? 'cut' : 'slow');
  };
  const { api } = scene.slots;
  const [{ y }, scale] = [centreOf(api), 1 / scene.nearness];
  return (
    <>
      <EdgeLayer className={styles['links']}>
        {pairs.map(([a, b]) => {
          const curve = curveBetween(scene, a, b);
          if (!isRunning(setup, a) || !isRunning(setup, b)) return null;
          const fault = faultOf(a, b);
          const state = fault && (fault === 'cut' ? 'refused' : 'stale');
          return (
            curve && (
              <Edge
                key={`${a} ${b}`}
                curve={curve}
                state={state}
                end="none"
                isDashed={fault !== undefined}
                scale={scale}
                data-fault={fault}
                data-secondary={(a === MINOR_CHIP && !isChipReached && !fault) || undefined}
              />
            )
          );
        })}
        {scene.plane && <Edge curve={{ pieces: [sideways({ x: api.x, y }, { x: api.x + api.width, y })] }} scale={scale} />}
        {scene.level !== 'parts' && <Edge curve={trunkOf(scene)} scale={scale} />}
      </EdgeLayer>
      <FaultTags scene={scene} />
    </>
  );
}

/** Tags each faulty link; a click repairs it. */
function FaultTags({ scene }: { readonly scene: Scene }): React.JSX.Element {
  const { t } = useTranslation('faults');
  const inject = useInject();
  const faults = useShown((state) => state.model.facts.faults);
  return (
    <>
      {faults.map((fault) => {
        const other = fault.a === 'kube-apiserver' ? fault.b : fault.a;
        const curve = curveBetween(scene, fault.a, fault.b);
        if (!curve) return null;
        // The components of a machine share one line, so the tag is a sign on the component's own branch, clear of its name.
        const part = scene.plane && fault.a === 'kube-apiserver' ? partOf(scene.plane, other)?.box : undefined;
        const { x, y } = part ? { x: part.x - 6, y: part.y + part.height / 2 } : pointAt(curve, 0.5);
        const label = fault.cut ? t('cutTag') : t('slowTag', { ms: Math.round(fault.extraUs / 1000) });
        return (
          <button
            key={`${fault.a} ${fault.b}`}
            type="button"
            className={styles['fault']}
            data-fault={fault.cut ? 'cut' : 'slow'}
            data-sign={part && ''}
            aria-label={label}
            data-testid={`link-fault-${other}`}
            title={`${fault.a} – ${fault.b}: ${label}\n${t('mendTag')}`}
            style={{ transform: `translate(${x}px, ${y}px) translate(-50%, -50%)` }}
            onClick={() => inject?.({ type: 'linkRestore', a: fault.a, b: fault.b })}
          >
            {part ? (fault.cut ? '×' : '~') : label}
          </button>
        );
      })}
    </>
  );
}
