// Stands for a later release in tests. The change lasts until the test ends.
import { onTestFinished } from 'vitest';
import type { ApiObject } from '#sim/api/meta.ts';
import { clusterActor } from '#sim/cluster.ts';
import { CLUSTER } from '#sim/wire/actors.ts';
import type { Actor } from '#sim/kernel/actor.ts';
import { kubelet } from '#sim/node/kubelet/kubelet.ts';
import { schedulerActor } from '#sim/scheduler/actor.ts';
import { separateBoots } from '../reuse-boots.ts';

const EXTRA_COMPONENT = `${CLUSTER}/extra`;
const WRITE_EVERY_US = 1_700_000;

const configMap = (name: string): ApiObject => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { namespace: 'kube-system', name } });

/** A spy would keep the arguments of every call, which are the whole history of the cluster. */
function replaceHandler<A extends Pick<Actor, 'receive'>>(actor: A, receive: A['receive']): void {
  const original = { ...actor };
  Object.assign(actor, { receive });
  onTestFinished(() => void Object.assign(actor, original));
}

/** Adds objects at boot, a component that keeps writing to the API server, and a message after every watch event. */
export function changeSimulator(): void {
  separateBoots('changed simulator');

  const receive = clusterActor.receive.bind(clusterActor);
  replaceHandler(clusterActor, (state, message, ctx) => {
    if (message.type === 'boot') {
      ctx.spawn(EXTRA_COMPONENT);
      return receive(state, { ...message, addons: [...(message.addons ?? []), ...['one', 'two', 'three'].map(configMap)] }, ctx);
    }
    if (message.type !== 'start' || ctx.self !== EXTRA_COMPONENT) return receive(state, message, ctx);
    ctx.after(WRITE_EVERY_US, message);
    // Start writing only after boot, because boot ends only when the cluster is idle.
    if (ctx.nowUs > 30_000_000) receive(state, { type: 'install', object: configMap(`extra-${ctx.nowUs}`) }, ctx);
  });
  for (const actor of [kubelet, schedulerActor] as readonly Actor[]) {
    const own = actor.receive.bind(actor);
    replaceHandler(actor, (state, message, ctx) => {
      if (message.type === 'watch-event') ctx.send(CLUSTER, { type: 'start' });
      own(state, message, ctx);
    });
  }
}
