// `minikube image load` and `kind load docker-image`. The terminal answers the other commands of these programs.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { parseImage } from '#lib/catalog/images/reference.ts';
import { flagList } from '#lib/go/flag-list.ts';
import { COBRA_SYNTAX, needsValue, parseGoBool, parseGoFlags } from '#lib/go/flags.ts';
import { KubectlError } from '#workstation/kubectl/errors.ts';
import type { Task } from '#workstation/kubectl/program.ts';
import type { Shell } from '#workstation/kubectl/shell.ts';
import type { LoadImage, LoadedImage } from '#sim/wire/image-load.ts';

interface Loader {
  /** The words before the images. */
  readonly command: string;
  readonly flags: string;
  readonly help: string;
  readonly noImage: string;
  /** Begins an error message. */
  readonly errorPrefix: string;
}

const LOADERS: Readonly<Record<'minikube' | 'kind', Loader>> = {
  minikube: {
    command: 'image load',
    flags: 'h|help daemon overwrite pull remote alsologtostderr logtostderr p|profile= v|v=',
    help: `Load an image into minikube

Examples:
minikube image load image

Options:
    --daemon=false:      Cache image from docker daemon
    --overwrite=true:    Overwrite image even if same image:tag name exists
    --pull=false:        Pull the remote image (no caching)
    --remote=false:      Cache image from remote registry
    -p, --profile=NAME:  The name of the cluster. Every name is this page's cluster.

Usage:
  minikube image load IMAGE... [options]`,
    noImage:
      'Exiting due to MK_USAGE: Please provide an image in your local daemon to load into minikube via <minikube image load IMAGE_NAME>',
    errorPrefix: 'X ',
  },
  kind: {
    command: 'load docker-image',
    flags: 'h|help q|quiet n|name= nodes= v|verbosity=',
    help: `Loads docker images from host into all or specified nodes by name

Usage:
  kind load docker-image <IMAGE> [IMAGE...] [flags]

Flags:
  -h, --help            help for docker-image
  -n, --name string     the cluster context name. Every name is this page's cluster.
      --nodes strings   comma separated list of nodes to load images into
  -q, --quiet           silence all stderr output`,
    noImage: 'a list of image names is required',
    errorPrefix: 'ERROR: ',
  },
};

type Program = keyof typeof LOADERS;

const ARCHIVE = /\.(?:tar|tgz|tar\.gz)$/;

const failure = (program: Program, message: string): KubectlError =>
  new KubectlError(LOADERS[program].errorPrefix + message, { isPlain: true });

interface LoadLine extends Pick<LoadImage, 'nodes' | 'overwrites'> {
  readonly images: readonly string[];
  readonly wantsHelp: boolean;
  readonly isQuiet: boolean;
}

function readLine(program: Program, args: readonly string[]): LoadLine {
  const { command, flags: list } = LOADERS[program];
  const { flags, words } = parseGoFlags(args, flagList(list), COBRA_SYNTAX);
  for (const { spec, name, isShort, value } of flags) {
    const flag = `${isShort ? '-' : '--'}${name}`;
    if (!spec) throw failure(program, `unknown flag: ${flag}\nSee '${program} ${command} --help' for usage.`);
    if (needsValue(spec) && value === undefined) throw failure(program, `flag needs an argument: ${flag}`);
  }

  const verbs = command.split(' ');
  if (verbs.some((verb, index) => words[index] !== verb)) throw failure(program, `only "${program} ${command}" can run here`);

  const valuesOf = (name: string): readonly string[] => flags.filter(({ spec }) => spec?.name === name).map(({ value = 'true' }) => value);
  const isOn = (name: string, usually = false): boolean => parseGoBool(valuesOf(name).at(-1) ?? '') ?? usually;
  return {
    images: words.slice(verbs.length),
    nodes: valuesOf('nodes').flatMap((value) => value.split(',').filter(Boolean)),
    overwrites: isOn('overwrite', true),
    wantsHelp: isOn('help'),
    isQuiet: isOn('quiet'),
  };
}

function checkNames(program: Program, images: readonly string[]): void {
  if (images.length === 0) throw failure(program, LOADERS[program].noImage);
  for (const image of images) {
    if (ARCHIVE.test(image)) throw failure(program, `${DOES_NOT_SIMULATE} image archives. Give the name of the image.`);
    const reference = parseImage(image);
    if (typeof reference === 'string') throw failure(program, `image: "${image}": ${reference}`);
  }
}

/** kind reports each node, and minikube prints nothing. */
function kindLines(image: string, { id, loaded }: LoadedImage): readonly string[] {
  const subject = `Image: "${image}" with ID "${id}"`;
  if (loaded.length === 0) return [`${subject} found to be already present on all nodes.`];
  return loaded.map((node) => `${subject} not yet present on node "${node}", loading...`);
}

function notes(image: string, { source, skipped }: LoadedImage): readonly string[] {
  return [
    ...(source === 'standIn' ? [`Wheelhouse loaded a stand-in HTTP server as ${image}, because docker build has not made it here.`] : []),
    ...skipped.map((node) => `Wheelhouse skipped ${node}, which is off. Load the image again when it is back.`),
  ];
}

export function* loadImages(program: Program, args: readonly string[], shell: Shell): Task {
  const { images, nodes, overwrites, wantsHelp, isQuiet } = readLine(program, args);
  if (wantsHelp) return shell.print(LOADERS[program].help);
  checkNames(program, images);

  for (const image of images) {
    const answer = yield { type: 'load-image', load: { image, nodes, overwrites } };
    if (answer.type !== 'loaded') throw failure(program, `failed to load image "${image}": a node did not answer`);

    const { result } = answer;
    if (result.unknown.length > 0) throw failure(program, `unknown node: "${result.unknown[0]}"`);
    if (result.loaded.length + result.present.length === 0) throw failure(program, `failed to load image "${image}": no node is running`);
    if (isQuiet) continue;
    for (const line of [...(program === 'kind' ? kindLines(image, result) : []), ...notes(image, result)]) shell.printStderr(line);
  }
}
