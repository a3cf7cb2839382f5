// The add-ons, in the order of the Add-ons panel. Lessons can include their manifests by name.
import type { Addon } from './addon.ts';
import { NETWORKING_ADDONS } from './networking.ts';

export const ADDONS: readonly Addon[] = [...NETWORKING_ADDONS];
