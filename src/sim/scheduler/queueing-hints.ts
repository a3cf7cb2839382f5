// Decides whether a cluster event may help a pod that some plugins rejected.
import type { Pod } from '../api/generated/types.ts';
import type { ApiObject } from '../api/meta.ts';
import { Action } from './framework/events.ts';
import type { ClusterEvent, HintFunction } from './framework/events.ts';
import type { Framework } from './framework/framework.ts';
import type { Plugin } from './framework/plugin.ts';
import type { Listers } from './listers.ts';

type RequeueTest = (
  waiting: { readonly pod: Pod; readonly unschedulablePlugins: readonly string[] },
  profile: Framework | undefined,
) => boolean;

const ALWAYS: HintFunction = () => true;

/** Returns a plugin's hints for an event, or none if it does not listen. */
function hintsOf({ events }: Plugin, { resource, action }: ClusterEvent): readonly HintFunction[] {
  if (!events) return [ALWAYS];
  const hintsFor = (bits: number): readonly HintFunction[] =>
    events.filter((each) => each.resource === resource && each.action & bits).map(({ hint }) => hint ?? ALWAYS);
  // A new node is tainted until it is ready, so a plugin that waits for new nodes has to hear of taints too.
  const isTaintChange = resource === 'Node' && action & Action.UpdateNodeTaint;
  const awaitsNewNode = isTaintChange && hintsFor(Action.Add).length > 0 && hintsFor(Action.UpdateNodeTaint).length === 0;
  return awaitsNewNode ? [ALWAYS] : hintsFor(action);
}

/** Builds the test for one event. It looks up each plugin's hints once, however many pods wait for that plugin. */
export function requeueTestFor(
  event: ClusterEvent,
  before: ApiObject | undefined,
  after: ApiObject | undefined,
  listers: Listers,
): RequeueTest {
  const profiles = new Map<Framework, Map<string, readonly HintFunction[]>>();
  return ({ pod, unschedulablePlugins }, profile) => {
    if (!profile) return false;
    let hintsByPlugin = profiles.get(profile);
    if (!hintsByPlugin) profiles.set(profile, (hintsByPlugin = new Map()));
    for (const name of unschedulablePlugins) {
      let hints = hintsByPlugin.get(name);
      if (!hints)
        hintsByPlugin.set(name, (hints = profile.plugins.flatMap((plugin) => (plugin.name === name ? hintsOf(plugin, event) : []))));
      for (const hint of hints) if (hint(pod, before, after, listers)) return true;
    }
    return false;
  };
}
