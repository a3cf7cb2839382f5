import type { Model } from '#app/scenes/model.ts';
import type { UserInput } from '#protocol/index.ts';
import type { Application, Dice } from '../diagnosis/generated-apps.ts';
import { command } from '../story.ts';

/** Picks something that a student might do to a generated application. */
export function pickFault(model: Model, { namespace, tiers }: Application, dice: Dice): UserInput {
  const node = dice.pick([...model.nodes.keys()]);
  const pods = [...model.pods.values()].filter((pod) => pod.namespace === namespace);
  const scalable = tiers.filter(({ kind }) => kind === 'Deployment' || kind === 'StatefulSet');

  const onPod = (name: string): readonly UserInput[] => [
    command(`delete pod ${name} -n ${namespace} --wait=false`),
    command(`label pod ${name} -n ${namespace} --overwrite app=stray`),
  ];
  const onWorkload = (name: string): readonly UserInput[] => [
    command(`scale ${name} -n ${namespace} --replicas=${dice.pick([0, 1, 4, 9])}`),
    command(`rollout restart ${name} -n ${namespace}`),
    command(`set image ${name} -n ${namespace} *=nginx:no-such-tag`),
  ];
  const visits = tiers.flatMap(({ service }): UserInput[] =>
    service ? [{ type: 'visitors', kind: 'Service', namespace, name: service.metadata.name ?? '', rate: 1 }] : [],
  );

  return dice.pick([
    { type: model.nodes.get(node)?.up ? 'nodeStop' : 'nodeStart', node },
    command(`drain ${node} --ignore-daemonsets --delete-emptydir-data --force --timeout=40s`),
    ...(pods.length > 0 ? onPod(dice.pick(pods).name) : []),
    ...(scalable.length > 0 ? onWorkload(dice.pick(scalable.map(({ kind, name }) => `${kind.toLowerCase()}/${name}`))) : []),
    ...visits.slice(0, 1),
  ]);
}
