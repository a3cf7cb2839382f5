// Demo applications that fail on purpose: the kubia images of "Kubernetes in Action".
import type { CatalogueImage } from '../../../catalog/images/catalogue.ts';
import type { ContainerConfig } from '../../wire/cri.ts';

export const isDemoApp = ({ repository }: CatalogueImage): boolean => /\/luksa\/kubia(?:-unhealthy)?$/.test(repository);

/** Returns how many requests an image's server answers before it starts to fail, or undefined if it never does. */
export function healthyRequests(image: string): number | undefined {
  if (/luksa\/kubia:v3(?:@|$)/.test(image)) return 4;
  return /luksa\/kubia-unhealthy(?:[:@]|$)/.test(image) ? 5 : undefined;
}

export function demoBody({ image, hostname }: ContainerConfig, status: number): string {
  const version = /\/kubia:(v\d)/.exec(image)?.[1];
  if (status === 200) return version === undefined ? `You've hit ${hostname}\n` : `This is ${version} running in pod ${hostname}\n`;
  return version === undefined ? "I'm not well. Please restart me!" : `Some internal error has occurred! This is pod ${hostname}\n`;
}
