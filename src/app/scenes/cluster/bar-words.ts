// The words on the bars of Services and routers, and the room that they take.
import type { ClusterRouter, ClusterService } from '#protocol/cluster.ts';
import type { Box } from '../diagram/curve.ts';
import { textWidth } from '../diagram/text-width.ts';
import type { ClusterLayout } from './layout.ts';
import type { ClusterScene } from './scene.ts';
import type { ClusterText } from './tile-words.ts';

/** From these widths on, a bar names its type in full, and its button has words. */
export const WIDE_BAR_PX = { kind: 480, button: 700 };
/** The space before each group of words, and that for the status and the button at a bar's end. */
const ROOM_PX = { gap: 15, serviceEnd: 125, routerEnd: 175, narrowRouterEnd: 40 };

interface Fact {
  readonly text: string;
  readonly isCode?: boolean;
}

/** Writes a rule as `example.com/cart`, or `/cart 10%` if it takes any host and has other backends too. */
export function ruleText({ match, share }: Pick<ClusterRouter['rules'][number], 'match' | 'share'>): string {
  return [match.replace(/^\*(?=\/)/, ''), share < 1 && `${Math.round(share * 100)}%`].filter(Boolean).join(' ');
}

export const barName = ({ name, namespace }: ClusterService | ClusterRouter, { layers }: ClusterScene): string =>
  layers.has('namespaces') ? `${name}.${namespace}` : name;

/** The default type is named only when it has kept a request out. */
export function serviceKind({ type }: ClusterService, { request }: ClusterScene, barWidth: number, t: ClusterText): string {
  if (barWidth < WIDE_BAR_PX.kind) return t('service.kind.ClusterIP');
  return type === 'ClusterIP' && request?.failure?.code === 'internal' ? t('service.internalKind') : t(`service.kind.${type}`);
}

/** Lists what a Service's bar says after its name, the most important first. */
export function serviceFacts(
  service: ClusterService,
  { layers, routers }: ClusterScene,
  showsCauses: boolean,
  t: ClusterText,
): readonly Fact[] {
  const { key, type, selector, clusterIp, ports, endpoints, isSticky, isLocal = false } = service;
  const rules = routers.flatMap((router) => router.rules.filter((rule) => rule.service === key));
  // Without a cluster IP, nothing translates the Service's ports.
  const address = clusterIp + ports.map(({ port, target }) => `:${port} → :${target}`).join(', ');
  const hasAddress = type !== 'Headless' && type !== 'ExternalName';

  return [
    rules.length > 0 && { text: t('service.routed', { rules: rules.map(ruleText).join(', ') }) },
    isSticky && { text: t('service.sticky') },
    showsCauses && isLocal && { text: t('service.local') },
    layers.has('labels') && selector !== '' && { text: t('service.selector', { selector }), isCode: true },
    layers.has('addresses') && hasAddress && { text: address, isCode: true },
    type === 'Headless' && { text: t('service.headless') },
    type === 'ExternalName' && { text: t('service.alias', { host: endpoints[0]?.id ?? '' }) },
  ].filter((fact) => fact !== false);
}

/** Estimates the boxes of the words at both ends of each bar. */
export function barWordBoxes(scene: ClusterScene, { bars, sizes }: ClusterLayout, t: ClusterText): readonly Box[] {
  return [...scene.routers, ...scene.services].flatMap((bar) => {
    const box = bars.get(bar.key);
    if (!box) return [];

    const isRouter = 'rules' in bar;
    const words = isRouter
      ? [bar.kind, ...bar.rules.map(ruleText)]
      : [serviceKind(bar, scene, box.width, t), ...serviceFacts(bar, scene, true, t).map(({ text }) => text)];
    const start = words.reduce(
      (sum, text) => sum + textWidth(text) + ROOM_PX.gap,
      textWidth(barName(bar, scene), sizes.font) + ROOM_PX.gap,
    );
    const routerEnd = box.width >= WIDE_BAR_PX.kind ? ROOM_PX.routerEnd : ROOM_PX.narrowRouterEnd;
    const end = isRouter ? routerEnd : ROOM_PX.serviceEnd;

    // Facts that do not fit are dropped, so a full bar still has a gap before its status.
    return [
      { ...box, width: Math.max(0, Math.min(start, box.width - end - ROOM_PX.gap)) },
      { ...box, x: box.x + box.width - end, width: end },
    ];
  });
}
