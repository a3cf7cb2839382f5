import { WeakCache } from '../../base/weak-cache.ts';
import { pulledImage } from '../../catalog/images/registry.ts';
import type { ContainerConfig } from '../wire/cri.ts';
import { NO_FILES } from '../wire/files.ts';
import type { FileEvent, Mount } from '../wire/files.ts';
import { etcFiles } from './etc-files.ts';
import { filesOfContainer, knownImage } from './images/files.ts';
import { imageLayouts } from './images/lazy-modules.ts';

/** Every request to a server gets a new layer. */
const filesByConfig = new WeakCache<ContainerConfig, readonly FileEvent[]>();

/** The root mount of a container. Its files are built on first use, because most containers never read one. */
export class WritableLayer implements Mount {
  readonly containerPath = '/';
  readonly subPath = '';
  readonly volume: string;
  readonly readOnly: boolean;
  readonly image: Mount['image'];
  readonly #config: ContainerConfig;

  constructor(config: ContainerConfig, containerId: string) {
    this.volume = containerId;
    this.readOnly = config.readOnlyRoot;
    this.image = knownImage(config.image)?.image;
    this.#config = config;
  }

  /** An image that only holds a program, such as those of the cluster's own pods, has no layout to load. */
  get layout(): Mount['layout'] {
    const { hasImageContents, baseImage, image } = this.#config;
    return hasImageContents && (baseImage !== undefined || !pulledImage(image).entrypoint)
      ? imageLayouts.get().layoutOf(baseImage ?? image)
      : undefined;
  }

  get files(): readonly FileEvent[] {
    const config = this.#config;
    let files = filesByConfig.get(config);
    if (files) return files;
    files = [...etcFiles(config), ...filesOfContainer(config), ...(this.layout?.files ?? NO_FILES), ...(config.imageFiles ?? NO_FILES)];
    filesByConfig.set(config, files);
    return files;
  }
}
