import type { Verb } from '#app/scenes/touch/actions.ts';
import type { IconName } from './Icon.tsx';

export const VERB_ICONS: Readonly<Record<Verb, IconName>> = {
  delete: 'trash',
  crash: 'fault',
  powerOff: 'power',
  powerOn: 'power',
  cordon: 'cordon',
  uncordon: 'cordon',
  drain: 'upload',
  scaleUp: 'add',
  scaleDown: 'minus',
  restart: 'reload',
  undo: 'undo',
  newImage: 'edit',
  request: 'send',
  visitors: 'globe',
  stopVisitors: 'pause',
  stop: 'power',
  start: 'power',
};
