// Asks the cluster for what the menu of a thing needs to know.
import { isSystemNamespace } from '#lib/kubernetes/workload.ts';
import { requestCommand, targetsFor } from '#app/scenes/network/commands.ts';
import { type Thing, type ThingFacts, isEntrance } from '#app/scenes/touch/actions.ts';
import { commandLineOf } from '#app/state/command-line.ts';
import { useWorld, world } from '#app/state/store.ts';
import type { UserInput } from '#protocol/index.ts';
import { containersOf } from '../../actions/pod-containers.ts';

/** Returns a request from outside if there is a way in, and otherwise from a pod. A pod without an owner is most likely a client. */
async function requestTo(key: string): Promise<UserInput | undefined> {
  const answer = await world.query({ type: 'network' });
  const { pods } = useWorld.getState().model;
  const targets = answer.targets.filter((target) => target.key === key);
  const senders = answer.senders.filter(({ namespace }) => !isSystemNamespace(namespace));

  const client = senders.find(({ namespace, name }) => !pods.get(`${namespace}/${name}`)?.owner) ?? senders[0];
  const sender = targetsFor(targets, undefined).length > 0 ? undefined : client;
  const [target] = targetsFor(targets, sender);
  return target && { type: 'kubectl', ...commandLineOf(requestCommand(sender, target.address, target.host ?? '')) };
}

export async function findFacts(thing: Thing): Promise<ThingFacts> {
  if (thing.type !== 'object') return {};

  const [resource, namespace = '', name = ''] = thing.key.split('/');
  if (resource === 'pods') return { containers: await containersOf(namespace, name) };

  const object = useWorld.getState().model.objects.get(thing.key);
  if (!object || !isEntrance(object)) return {};

  const { visitors } = await world.query({ type: 'traffic' });
  return { request: await requestTo(thing.key), hasVisitors: visitors.some(({ target, rate }) => target === thing.key && rate > 0) };
}
