import { useTranslation } from 'react-i18next';
import type { FoundAttempt } from '../../../../protocol/index.ts';
import { type SceneNode, type SceneStep, winningPlugin } from '../../../../view/scheduling/scene.ts';
import { useLabel } from './labels.ts';

type Attempt = FoundAttempt['attempt'];
type Victims = NonNullable<Attempt['preemption']>['nominated'];

const MAX_NAMED = 3;

function resultOf({ node, feasibleNodes, tied, preemption }: Attempt): 'only' | 'tie' | 'won' | 'nominated' | 'none' {
  if (!node) return preemption?.nominated ? 'nominated' : 'none';
  return feasibleNodes === 1 ? 'only' : tied > 1 ? 'tie' : 'won';
}

/** Returns a function that describes a step in one sentence. `victims` are the pods that the attempt's preemption evicts. */
export function useCaption(
  { attempt, pod }: FoundAttempt,
  step: SceneStep | undefined,
  scene: readonly SceneNode[],
  victims: Victims,
): string {
  const { t } = useTranslation('scheduling');
  const label = useLabel();
  const { kind = 'start', plugin = '' } = step ?? {};
  const { node = '', tied, total = 0, runnerUp } = attempt;
  const evicted = victims?.pods ?? [];
  const residents = scene.find((each) => each.node.name === victims?.node)?.node.residents ?? [];
  const gone = evicted.length > 0 && !residents.some(({ key }) => evicted.some((victim) => victim.key === key));
  const best = winningPlugin(attempt);
  // Read NodeResourcesFit's scoring strategy from the first term of its score.
  const strategy = attempt.detail?.score?.[0]?.how?.[best]?.[0]?.code ?? '';
  const result = gone && node === victims?.node ? 'landed' : resultOf(attempt);
  const names = evicted.slice(0, MAX_NAMED).map(({ name }) => name);
  const sampled = kind === 'score' && scene.some(({ verdict }) => verdict === 'pending');
  const variant = sampled ? 'sampled' : kind === 'retry' && gone ? 'terminated' : kind;
  return t(`picture.says.${variant === 'result' ? result : variant}`, {
    pod: pod.metadata.name ?? '',
    node,
    nominated: victims?.node ?? '',
    victims: names.join(', ') + (evicted.length > MAX_NAMED ? ` +${evicted.length - MAX_NAMED}` : ''),
    reason: label('rulesOut', plugin) ?? plugin,
    feasible: attempt.feasibleNodes,
    tied,
    all: scene.length,
    rejected: scene.filter(({ rejection }) => rejection?.plugin === plugin).length,
    left: scene.filter(({ rejection }) => !rejection).length,
    second: runnerUp?.node ?? '',
    lead: total - (runnerUp?.total ?? 0),
    because: label('because', strategy) ?? label('because', best) ?? best,
  });
}
