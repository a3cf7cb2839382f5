// Recognises changes that have been taken back, whatever the commands: their object is again as it was.
import { tryCommand } from '../goals/kind.ts';
import { type Run, changedBy } from './actions.ts';
import type { OpenTask } from './verdict.ts';

/** A fault changes no object, so it is known by the input that ends it. */
const FAULT_ENDED_BY: Readonly<Record<string, string>> = {
  nodeStart: 'nodeStop',
  kubeletStart: 'kubeletStop',
  componentStart: 'componentStop',
  linkRestore: 'link',
  imageRestore: 'imageRemove',
};

const SET_BY_CLUSTER: ReadonlySet<string> = new Set(['status', 'resourceVersion', 'generation']);

/** Returns an object such as `deployment.apps/web` as it was before an input, in any namespace. After the last input, that is now. */
async function contentBefore(fromInput: number, object: string, cluster: OpenTask['cluster']): Promise<string> {
  const [type, name] = object.split('/');
  const queries = [tryCommand(`kubectl get ${type} -A --field-selector metadata.name=${name} -o json`)];
  const observe = { type: 'observe', queries, fromInput: Infinity, fromPosition: 0, outputs: false } as const;
  const { moments } = await cluster.query({ type: 'forecast', observe, replay: { fromInput, inputs: [], waits: false } });

  const answer = moments[0]?.answers[0];
  if (answer?.type !== 'tryOut' || answer.exitCode !== 0) return '';
  return JSON.stringify(JSON.parse(answer.stdout), (key, value: unknown) => (SET_BY_CLUSTER.has(key) ? undefined : value));
}

/** Whether the changes that some inputs have made to an object cancel out. */
export async function isRestored(object: string, runs: readonly Run[], cluster: OpenTask['cluster']): Promise<boolean> {
  const [first, ...later] = runs.filter((run) => changedBy(run).includes(object));
  const last = later.at(-1);
  if (!first || !last) return false;
  if (last.input.type !== 'kubectl') return FAULT_ENDED_BY[last.input.type] === first.input.type;

  const before = await contentBefore(first.index, object, cluster);
  return before !== '' && before === (await contentBefore(last.index + 1, object, cluster));
}
