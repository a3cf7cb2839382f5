// Finds this cluster's counterparts of the names that Kubernetes has generated for the author, such as `web-5d9f8b6c7-x2k4j`.
import { type Cluster, type StoredObject, type Substitution, inReachOf, listObjects, nameOfObject } from './objects.ts';

/** Generated suffixes have no vowels. Authors also write `xxxxx` and `yyyyy`. */
const SUFFIX = '[bcdfghj-np-tv-z\\d]{5}';
const HASH = String.raw`(?:[bcdf4-9]{8,10}|\d{8,10}|(?=[a-z]*\d)[a-z\d]{8,10})`;
/** A part that the author has left open: `xxx`, `<hash>`, `...` or `*`. */
const OPEN_PART = String.raw`(?:[xyzXYZ]{3,}|<[\w -]+>|\.{3}|\*+|\?{3,})`;

/** Each captures the name of the owner. */
const POD_NAMES = [
  new RegExp(`^(.+?)(?:-${HASH})?(?:-${OPEN_PART})+$`),
  new RegExp(String.raw`^(.+)-${HASH}-[a-z\d]{5}$`),
  new RegExp(`^(.+)-${SUFFIX}$`),
];
const REPLICA_SET_NAME = new RegExp(`^(.+)-(?:${HASH}|${OPEN_PART})$`);
const STATIC_POD_NAME = /^(etcd|kube-apiserver|kube-scheduler|kube-controller-manager)-/;
const NAME = new RegExp(String.raw`(?<![\w.<-])[a-z][a-z\d]*(?:-(?:${OPEN_PART}(?![a-z\d])|[a-z\d]+))+(?![\w.-])`, 'g');
/** These commands give a name to a new object. */
const CREATES = /\s(?:run|create)\s/;

export const ownerOfPodName = (name: string): string | undefined =>
  [STATIC_POD_NAME, ...POD_NAMES].map((pattern) => pattern.exec(name)?.[1]).find((owner) => owner !== undefined);

/** Lists the pods that have the same owner as one of the author's. */
export function podsLike(name: string, pods: readonly StoredObject[]): readonly StoredObject[] {
  const owner = ownerOfPodName(name);
  if (owner === undefined) return pods.filter((pod) => nameOfObject(pod) === name);

  // The pods of a CronJob have the minute of their Job in their names, which looks like a hash.
  return pods.filter((pod) => ownerOfPodName(nameOfObject(pod)) === owner);
}

export async function generatedNames(command: string, cluster: Cluster): Promise<readonly Substitution[]> {
  const isAboutOwners = /\s(?:rs|replicasets?|jobs?|pv|persistentvolumes?)(?:\.\w+)?[ /]/.test(command);
  const isGenerated = (name: string): boolean => (isAboutOwners ? REPLICA_SET_NAME.test(name) : ownerOfPodName(name) !== undefined);
  const names = [...new Set(command.match(NAME))].filter(isGenerated);
  if (names.length === 0 || CREATES.test(command)) return [];

  const objects = await listObjects(cluster, isAboutOwners ? 'replicasets,jobs' : 'pods');
  const like = (name: string, among: readonly StoredObject[]): readonly StoredObject[] =>
    isAboutOwners
      ? among.filter((each) => REPLICA_SET_NAME.exec(nameOfObject(each))?.[1] === REPLICA_SET_NAME.exec(name)?.[1])
      : podsLike(name, among);

  return names.flatMap((from) => {
    const choices = like(from, inReachOf(command, objects)).map(nameOfObject);
    return choices.length === 0 || choices.includes(from) ? [] : { from, choices };
  });
}

/** Captures the name after a verb that takes a pod. The command's options must have been removed. */
const POD_ARGUMENT = /\s(?:logs|exec|attach|port-forward|(?:get|describe|delete|label) (?:po|pods?)) ([a-z][a-z\d-]*)(?!\S)/;

/**
 * Offers the only pod that fits a name which no pod has, such as `web-5d9f8b6c7-x2k4j` for `web` or `web-pod`. The author may mean the
 * error, so the name stays until the user takes the offer.
 */
export async function onlyFittingPod(command: string, cluster: Cluster): Promise<readonly Substitution[]> {
  const from = POD_ARGUMENT.exec(command.replaceAll(/\s(?:-[nco]|--namespace|--container)[ =]\S+|\s-\S+/g, ''))?.[1];
  if (from === undefined) return [];

  const names = inReachOf(command, await listObjects(cluster, 'pods')).map(nameOfObject);
  const firstWord = (name: string): string => name.split('-', 1).join();
  const ways = [
    names.filter((name) => name.startsWith(from)),
    names.filter((name) => firstWord(name) === firstWord(from)),
    // A generated name says that the author's pod had another name than any reader's.
    ownerOfPodName(from) === undefined ? [] : names,
  ];
  const [offer, ...others] = ways.find((fitting) => fitting.length > 0) ?? [];
  return offer === undefined || others.length > 0 || names.includes(from) ? [] : [{ from, choices: [from], offer }];
}
