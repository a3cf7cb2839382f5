// Wraps the actors of a cluster of an older behaviour version.
import { hasRule } from '#lib/base/compat/rules.ts';
import { behaviorOf } from '#lib/base/compat/versions.ts';
import { memoize } from '#lib/base/memoize.ts';
import type { KubectlState } from '#workstation/actor.ts';
import type { CsiControllerState } from '#sim/addons/csi-controller/index.ts';
import { karmadaDefinitions } from '#sim/addons/karmada/definitions.ts';
import { printedQuantity, withSpelling } from '#sim/api/quantity-text.ts';
import { carryToDefault, send, type Boot, type ClusterState } from '#sim/cluster.ts';
import type { Actor, Body } from '#sim/kernel/actor.ts';
import type { RuntimeState } from '#sim/node/runtime/state.ts';
import type { Configure } from '#sim/scheduler/actor.ts';
import { API_SERVER, CLUSTER, CSI_CONTROLLER, LOAD_BALANCER } from '#sim/wire/actors.ts';
import type { ApiRequest } from '#sim/wire/api.ts';
import { DEFAULT_MACHINE } from '#sim/wire/docker.ts';
import type { Message } from '#sim/wire/message.ts';
import type { NetDial } from '#sim/wire/network.ts';
import { olderRuntime } from './runtime.ts';
import { clockRandomShell, loopLimitShell } from './shell/lazy-modules.ts';
import { checkPresence } from './start-checks.ts';
import { olderStartRules } from './start-rules.ts';
import { olderKubectl } from './lazy-modules.ts';

function olderCluster(actor: Actor<ClusterState>, options: Boot['options']): Actor<ClusterState> {
  return {
    ...actor,
    receive(state, body, ctx) {
      const message = body as Boot | NetDial;
      if (message.type === 'boot' && !hasRule(options, 'karmadaDefaults')) return actor.receive(state, withOlderKarmada(message), ctx);
      if (message.type === 'net-dial' && !hasRule(options, 'localAddresses')) {
        if (message.dial.host === DEFAULT_MACHINE) return carryToDefault(state.machines, message, ctx);
        if (message.dial.host === '0.0.0.0') return send(ctx, LOAD_BALANCER, message);
      }
      return actor.receive(state, message, ctx);
    },
  };
}

function withOlderKarmada(boot: Boot): Boot {
  const definitions = new Map(karmadaDefinitions((schema) => schema).map((each) => [each.metadata.name, each]));
  return boot.addons ? { ...boot, addons: boot.addons.map((each) => definitions.get(each.metadata.name) ?? each) } : boot;
}

function withoutLogCheck(body: Body): Body | ApiRequest {
  const message = body as Message;
  if (message.type !== 'api-request' || !message.options.logError) return body;
  const { logError: _, ...options } = message.options;
  return { ...message, options };
}

function withOlderLogOptions(server: Actor, options: Boot['options']): Actor {
  if (hasRule(options, 'listAndLogOptions')) return server;
  return { ...server, receive: (state, message, ctx) => server.receive(state, withoutLogCheck(message), ctx) };
}

const printedOnce = memoize(printedQuantity);

function withOlderQuantities(server: Actor, options: Boot['options']): Actor {
  if (hasRule(options, 'settledQuantities')) return server;
  return { ...server, receive: (state, message, ctx) => withSpelling(printedOnce, () => server.receive(state, message, ctx)) };
}

function olderScheduler(actor: Actor, options: Boot['options']): Actor {
  if (hasRule(options, 'addedProfiles')) return actor;
  const older = (body: Body): Body | Configure =>
    body.type === 'scheduler-configure' ? { ...(body as Configure), queuesNoPods: true } : body;
  return { ...actor, receive: (state, body, ctx) => actor.receive(state, older(body), ctx) };
}

function olderCsiController(actor: Actor<CsiControllerState>, options: Boot['options']): Actor<CsiControllerState> {
  if (hasRule(options, 'retainedVolumes')) return actor;
  return { ...actor, init: (id, args) => Object.assign(actor.init(id, args), { ignoresReclaimPolicy: true }) };
}

function olderKubectlActor(actor: Actor<KubectlState>, options: Boot['options']): Actor<KubectlState> {
  const runClass: KubectlState['runClass'] = () => olderKubectl.get().runClassOf(options);
  return { ...actor, init: (id, args) => ({ ...actor.init(id, args), runClass }) };
}

function withOlderStartRules(runtime: Actor<RuntimeState>, options: Boot['options']): Actor<RuntimeState> {
  const startRules = olderStartRules(options);
  return { ...runtime, init: (id, args) => ({ ...runtime.init(id, args), startRules }) };
}

function withoutExpectation(body: Body): Body | Message {
  const message = body as Message;
  if (message.type !== 'cri-create-container') return body;
  const { expectation: _, ...config } = message.config;
  return { ...message, config };
}

function withoutAssumptions(runtime: Actor<RuntimeState>, options: Boot['options']): Actor<RuntimeState> {
  if (hasRule(options, 'assumedSoundness')) return runtime;
  return { ...runtime, receive: (state, message, ctx) => runtime.receive(state, withoutExpectation(message), ctx) };
}

function withOlderDatabases(actor: Actor<RuntimeState>, options: Boot['options']): Actor<RuntimeState> {
  const runtime = withOlderStartRules(withoutAssumptions(actor, options), options);
  if (hasRule(options, 'dataDirectories')) return runtime;
  const older = { hasNoDatabases: true, ...(!hasRule(options, 'databaseChecks') && { checkStart: checkPresence }) };
  return { ...runtime, init: (id, args) => ({ ...runtime.init(id, args), ...older }) };
}

function withOlderShell(runtime: Actor<RuntimeState>, options: Boot['options']): Actor<RuntimeState> {
  if (hasRule(options, 'endlessPrograms')) return runtime;
  const withLoopLimits: RuntimeState['interpreter'] = (host) => new (loopLimitShell.get().ShellWithLoopLimits)(host);
  const withClockRandom: RuntimeState['interpreter'] = (host) => new (clockRandomShell.get().ShellWithClockRandom)(host);
  const interpreter = hasRule(options, 'shellRandom') || hasRule(options, 'invalidOptions') ? withLoopLimits : withClockRandom;
  return { ...runtime, init: (id, args) => ({ ...runtime.init(id, args), interpreter, buildInterpreter: withLoopLimits }) };
}

export function olderActor(actor: Actor, options: Boot['options']): Actor {
  switch (actor.kind) {
    case CLUSTER:
      return olderCluster(actor as Actor<ClusterState>, options);
    case API_SERVER:
      return withOlderQuantities(withOlderLogOptions(actor, options), options);
    case 'kube-scheduler':
      return olderScheduler(actor, options);
    case CSI_CONTROLLER:
      return olderCsiController(actor as Actor<CsiControllerState>, options);
    case 'container-runtime':
      return withOlderDatabases(
        behaviorOf(options) < 4 ? olderRuntime(options) : withOlderShell(actor as Actor<RuntimeState>, options),
        options,
      );
    case 'kubectl':
      return olderKubectlActor(actor as Actor<KubectlState>, options);
    default:
      return actor;
  }
}
