// Messages of a node's programs and components for input that is not simulated. src/app/i18n/hints.ts translates these sentences.
import { DOES_NOT_SIMULATE, HAS_NO_EFFECT } from '#lib/kubernetes/messages/phrases.ts';

export const noEffect = (name: string): string => `${DOES_NOT_SIMULATE} ${name}, so it ${HAS_NO_EFFECT} here.`;

export const goesOnWith = (name: string, used: string): string => `${DOES_NOT_SIMULATE} ${name}, and goes on with ${used}.`;

export const alternativeHint = (name: string, other: string): string => `${DOES_NOT_SIMULATE} ${name}. Use this instead: ${other}`;

export const leaveOut = (name: string): string => `${DOES_NOT_SIMULATE} ${name}. Leave it out, or try it on a real machine.`;

export const terminalHint = (name: string): string =>
  `${DOES_NOT_SIMULATE} ${name} on a machine. Run it in the terminal of the page, outside ssh.`;
