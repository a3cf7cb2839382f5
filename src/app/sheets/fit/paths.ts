// Finds the sheet's files where a command looks for them in the author's folders, or in the repository that the sheet came from.
import { type Directory, KUBECONFIG_FILE } from '#app/terminal/directory.ts';
import type { Substitution } from './objects.ts';

/** Captures the path after `-f`, `-k` or `cd`, that of `cat`, an editor or a shell, and that of a script. */
const PATH =
  /(?:\s(?:-[fk]|--filename|--from-file|--from-env-file)[ =]+|^(?:sudo )?(?:(?:cd|cat|vim?|nano|bash|sh|source) +|(?=\.\/)))([\w~.$/](?:[\w~./:@${}-]|\\ )*)(?!\S)/g;

/** A guide for kubeadm points kubectl to the file that only a control-plane node has. */
const NODE_KUBECONFIG = '/etc/kubernetes/admin.conf';

/** Counts the parts that two paths share at their ends. */
export function sharedEnd(first: string, second: string): number {
  const [a = [], b = []] = [first, second].map((path) => path.split('/').filter(Boolean).toReversed());
  const differing = a.findIndex((part, index) => part !== b[index]);
  return differing < 0 ? a.length : differing;
}

/** Lists the files and their folders, as the terminal's directory sees them. */
function pathsIn(directory: Directory): readonly string[] {
  const paths = new Set<string>();
  for (const { name } of directory.all())
    for (let path = name; path !== '' && !paths.has(path); path = path.slice(0, Math.max(0, path.lastIndexOf('/')))) paths.add(path);
  return [...paths];
}

export function movedPaths(command: string, directory: Directory): readonly Substitution[] {
  const usesNodeKubeconfig = command.includes(`KUBECONFIG=${NODE_KUBECONFIG}`) && !directory.exists(NODE_KUBECONFIG);
  if (usesNodeKubeconfig) return [{ from: NODE_KUBECONFIG, choices: [KUBECONFIG_FILE] }];
  if (/\slogs\s|^(?:tail|rm|docker)\s|^cat\s.*>/.test(command)) return [];

  return [...command.matchAll(PATH)].flatMap(([, from = '']) => {
    const wanted = from.replaceAll('\\ ', ' ');
    if (directory.exists(wanted) || /^\/(?:etc|var|proc|sys|dev)\//.test(from)) return [];
    // The terminal begins in the sheet's folder, where the author first had to go.
    if (command.startsWith('cd ') && sharedEnd(wanted, directory.path) > 0) return { from, choices: ['.'] };

    // Many sites have a `deployment.yaml`, so an address must agree in its folder too.
    const least = from.includes('://') ? 2 : 1;
    const scored = pathsIn(directory).map((path) => ({ path, shared: sharedEnd(wanted, directory.absolute(path)) }));
    const choices = scored.filter(({ shared }) => shared >= least).toSorted((a, b) => b.shared - a.shared || a.path.length - b.path.length);
    return choices.length === 0
      ? []
      : { from, choices: choices.map(({ path }) => (from.startsWith('./') && !path.startsWith('/') ? `./${path}` : path)) };
  });
}
