// Decides which plain manifests belong to the application. The user's choice outranks the instructions, and those a folder's name.
import { groupBy } from '#lib/base/group-by.ts';
import { pulledImage } from '#lib/catalog/images/registry.ts';
import type { FileText } from '#protocol/index.ts';
import { folderOf, isBelow, pathInProject } from '../paths.ts';
import { type ApplyTarget, applicationIn, hasOnlyCustomResources, objectsIn, workloadsIn } from '../targets.ts';
import type { Choices } from './choices.ts';
import type { GuideCommand } from './guides.ts';
import type { LeftOut } from './steps.ts';

type Reasons = Map<FileText, LeftOut['reason']>;

const nameInKey = (key: string): string => key.slice(key.lastIndexOf('/') + 1);
const workloadNames = (file: FileText): readonly string[] => workloadsIn(file).map(nameInKey);
const objectNames = (file: FileText): readonly string[] => objectsIn(file).map((key) => key.replace(/\/.*\//, '/'));

/** A workload such as `db-deployment` is called by the name of its Service, which mostly has the same stem. */
function mentions({ text }: FileText, workload: string): boolean {
  const stem = workload.replace(/-(?:deploy(?:ment)?|depl?|statefulset|sts|pod)$/, '');
  return new RegExp(String.raw`\b${stem}\b`).test(text);
}

/**
 * Finds the files that the instructions pass over on purpose. Instructions are often incomplete, so it takes more than their silence:
 *
 *     k8s/web.yaml, k8s/db.yaml   named in the README
 *     k8s/hpa.yaml                kept, because it belongs to web
 *     k8s/everything.yaml         repeated: it defines web again
 *     k8s/echo.yaml               notInGuide: most workloads are named, and none of them mentions echo
 */
function passedOver(named: readonly FileText[], others: readonly FileText[]): Reasons {
  const workloads = new Set(named.flatMap(workloadNames));
  const objects = new Set(named.flatMap(objectNames));
  const reasons: Reasons = new Map();
  if (workloads.size === 0) return reasons;

  for (const file of others) {
    const own = objectNames(file);
    const hasNothingNew = own.length > 0 && own.every((name) => objects.has(name));
    if (hasNothingNew || workloadNames(file).some((name) => workloads.has(name))) reasons.set(file, 'repeated');
  }

  // A folder of copies is left out whole.
  const namedFolders = new Set(named.map(({ name }) => folderOf(name)));
  for (const [folder, files] of groupBy(others, ({ name }) => folderOf(name))) {
    const isCopy = !namedFolders.has(folder) && files.some((file) => reasons.has(file) && workloadsIn(file).length > 0);
    if (isCopy) for (const file of files) reasons.set(file, 'repeated');
  }

  const rest = others.filter((file) => !reasons.has(file));
  const unnamed = rest.flatMap(workloadNames);
  if (unnamed.length >= workloads.size) return reasons;

  const unused = unnamed.filter((name) => !named.some((file) => mentions(file, name)));
  for (const file of rest) {
    const own = workloadNames(file);
    const isNeeded = objectsIn(file).some((key) => named.some((user) => mentions(user, nameInKey(key))));
    const isOfUnused = own.length > 0 ? own.every((name) => unused.includes(name)) : unused.some((name) => mentions(file, name));
    if (isOfUnused && !isNeeded) reasons.set(file, 'notInGuide');
  }
  return reasons;
}

/** Adds the folders with a Service that the application names as a host or as the backend of an Ingress, and does not define itself. */
function withCalledFolders(application: readonly FileText[], manifests: readonly FileText[]): readonly FileText[] {
  const defined = new Set(application.flatMap(objectNames));
  const isCalled = (object: string): boolean => {
    if (!object.startsWith('Service/') || defined.has(object)) return false;
    const reference = new RegExp(String.raw`(?://|(?:service:[\s{]*name|value|HOST): *["']?)${nameInKey(object)}(?![\w-])`);
    return application.some(({ text }) => reference.test(text));
  };

  const folders = new Set(manifests.filter((file) => objectNames(file).some(isCalled)).map(({ name }) => folderOf(name)));
  return manifests.filter((file) => application.includes(file) || folders.has(folderOf(file.name)));
}

const TEST_FILE = /[/_-]tests?[._-][^/]*$/i;

/** Lists the files of the folders in which every file passes a check. */
function wholeFolders(manifests: readonly FileText[], check: (file: FileText) => boolean): readonly FileText[] {
  return [...groupBy(manifests, ({ name }) => folderOf(name)).values()].filter((files) => files.every(check)).flat();
}

/** Finds the folders with only files such as `dns-test.yaml`, whose objects a larger application does not refer to. */
function clusterTests(manifests: readonly FileText[]): readonly FileText[] {
  const others = manifests
    .filter(({ name }) => !TEST_FILE.test(name))
    .map(({ name, text }) => ({ name, text: text.replaceAll(/^ *#.*/gm, '') }));
  const isNeeded = (file: FileText): boolean => objectsIn(file).some((key) => others.some((user) => mentions(user, nameInKey(key))));

  const unused = wholeFolders(manifests, (file) => TEST_FILE.test(file.name) && !isNeeded(file));
  const withWorkloads = new Set(unused.filter((file) => workloadsIn(file).length > 0).map(({ name }) => folderOf(name)));
  const tests = unused.filter(({ name }) => withWorkloads.has(folderOf(name)));
  return tests.flatMap(workloadsIn).length < others.flatMap(workloadsIn).length ? tests : [];
}

/**
 * Finds a folder of NetworkPolicies that a script passes over while it applies the workloads in the folders beside it. It is unclear
 * whether the student meant to apply that folder, so the project is marked both with and without it.
 */
function unappliedPolicies(manifests: readonly FileText[], uses: ReadonlyMap<FileText, readonly GuideCommand[]>): readonly FileText[] {
  const parentOf = ({ name }: FileText): string => folderOf(folderOf(name));
  const scripted = manifests.filter((file) => uses.get(file)?.some((use) => use.file.endsWith('.sh')) && workloadsIn(file).length > 0);
  const parents = new Set(scripted.map(parentOf));

  return wholeFolders(manifests, (file) => {
    if (uses.has(file) || !parents.has(parentOf(file))) return false;
    const objects = objectsIn(file);
    return objects.length > 0 && objects.every((key) => key.startsWith('NetworkPolicy/'));
  });
}

const ENVIRONMENT_FOLDER = /(?:^|\/)(?:dev(?:elopment)?|local|test(?:ing)?|qa|uat|stag(?:e|ing)|prod(?:uction)?|live)$/i;

/** Finds `k8s/prod/secret.yaml` if the instructions apply `k8s/dev`, and nothing else names that Secret. */
function secretsOfOtherEnvironments(manifests: readonly FileText[], named: readonly FileText[]): readonly FileText[] {
  const namedFolders = named.map(({ name }) => folderOf(name)).filter((folder) => ENVIRONMENT_FOLDER.test(folder));
  const isOfOther = (folder: string): boolean =>
    ENVIRONMENT_FOLDER.test(folder) && !namedFolders.includes(folder) && namedFolders.some((each) => folderOf(each) === folderOf(folder));

  return manifests.filter((file) => {
    const objects = isOfOther(folderOf(file.name)) ? objectsIn(file) : [];
    const isUsed = (key: string): boolean => manifests.some((user) => user !== file && mentions(user, nameInKey(key)));
    return objects.length > 0 && objects.every((key) => key.startsWith('Secret/') && !isUsed(key));
  });
}

const CONTROLLER_IMAGE = /ingress-nginx[/._-]controller|nginx-ingress-controller/;

/** Whether a file only installs ingress-nginx, from an image that would route nothing here, such as that of an unknown mirror. */
function isUnsimulatedController(file: FileText): boolean {
  if (!CONTROLLER_IMAGE.test(file.text) || !workloadNames(file).every((name) => name.includes('ingress'))) return false;

  const hasIngress = objectsIn(file).some((key) => key.startsWith('Ingress/'));
  const images = [...file.text.matchAll(/^[ -]*image: *["']?([^\s"']+)/gm)].map(([, image = '']) => image);
  const controller = images.find((image) => CONTROLLER_IMAGE.test(image));
  return controller !== undefined && pulledImage(controller).actor === undefined && !hasIngress;
}

/** The kinds that a workload names, and cannot run without. */
const REQUIRED_KIND = /^(?:Namespace|Secret|ConfigMap|Service|ServiceAccount|PersistentVolume(?:Claim)?|StorageClass|PriorityClass)\//;

/**
 * Finds the files in and below the folder of a kustomization that none lists, and that `kubectl apply -k` therefore never reads. Unless the
 * instructions apply a kustomization, the author may apply some by hand:
 *
 *     base/web.yaml         listed
 *     base/old/cache.yaml   unlisted
 *     live/replicas.yaml    unlisted: a patch of web
 *     base/secret.yaml      kept without instructions, because web needs it
 */
export function unlistedManifests(manifests: readonly FileText[], built: readonly ApplyTarget[], isInGuide: boolean): readonly FileText[] {
  const withWorkloads = built.filter(({ files }) => files.some((file) => workloadsIn(file).length > 0));
  const unlisted = manifests.filter(({ name }) => withWorkloads.some(({ folder }) => isBelow(folder, name)));
  if (isInGuide) return unlisted;

  const listed = withWorkloads.flatMap(({ files }) => files).map(({ name, text }) => ({ name, text: text.replaceAll(/^ *#.*/gm, '') }));
  const defined = new Set(listed.flatMap(objectNames));
  const newObjects = (file: FileText): readonly string[] => objectNames(file).filter((object) => !defined.has(object));

  // A kustomization with the smaller part of the workloads is not the whole application.
  const workloads = new Set(listed.flatMap(workloadNames));
  const otherWorkloads = new Set(unlisted.flatMap(workloadNames).filter((name) => !workloads.has(name)));
  if (otherWorkloads.size > workloads.size) return unlisted.filter((file) => newObjects(file).length === 0);

  const isRequired = (object: string): boolean => REQUIRED_KIND.test(object) && listed.some((user) => mentions(user, nameInKey(object)));
  const required = unlisted.filter((file) => newObjects(file).some(isRequired));
  // A Service needs its workload, and a workload its settings.
  const isPartOf = (file: FileText, user: FileText): boolean =>
    newObjects(file).some((object) => !workloads.has(nameInKey(object)) && mentions(user, nameInKey(object)));
  const kept = new Set(required);
  for (const user of kept) for (const file of unlisted) if (isPartOf(file, user)) kept.add(file);

  return unlisted.filter((file) => !kept.has(file));
}

export function selectManifests(
  manifests: readonly FileText[],
  uses: ReadonlyMap<FileText, readonly GuideCommand[]>,
  choices: Choices,
  { hasOtherParts, unlisted }: { readonly hasOtherParts: boolean; readonly unlisted: readonly FileText[] },
): { readonly selected: readonly FileText[]; readonly leftOut: readonly LeftOut[] } {
  const choiceOf = ({ name }: FileText): boolean | undefined => choices.get(pathInProject(name));
  const byFolderName = withCalledFolders(applicationIn(manifests, hasOtherParts), manifests);
  const named = manifests.filter((file) => uses.has(file) && choiceOf(file) !== false);
  const reasons = passedOver(
    named,
    byFolderName.filter((file) => !uses.has(file)),
  );

  for (const file of clusterTests(byFolderName)) if (!uses.has(file)) reasons.set(file, 'notInGuide');
  for (const file of secretsOfOtherEnvironments(byFolderName, named)) if (!reasons.has(file)) reasons.set(file, 'notInGuide');
  for (const file of unappliedPolicies(byFolderName, uses)) if (!reasons.has(file)) reasons.set(file, 'policies');
  for (const file of unlisted) if (!uses.has(file)) reasons.set(file, 'unlisted');

  for (const file of manifests) {
    const isOfTool = !byFolderName.includes(file);
    if (isOfTool && !uses.has(file)) reasons.set(file, 'toolFolder');
    if (isOfTool && hasOnlyCustomResources(file)) reasons.set(file, 'operator');
    if (isUnsimulatedController(file)) reasons.set(file, 'controller');

    if (choiceOf(file) === true) reasons.delete(file);
    if (choiceOf(file) === false) reasons.set(file, 'choice');
  }

  return {
    selected: manifests.filter((file) => !reasons.has(file)),
    leftOut: [...reasons].map(([{ name }, reason]) => ({ label: pathInProject(name), ids: [pathInProject(name)], reason })),
  };
}
