// What travels for a cause: the kind of its token, and the content that the token shows.
import type { ClusterCause, DeedCode } from '#protocol/cluster-cause.ts';
import { type Box, clamp } from '../../diagram/curve.ts';
import { shortPodName } from '../../diagram/names.ts';
import type { Layers } from '../layers.ts';
import type { Line } from '../lines.ts';

export type TokenKind = 'record' | 'object' | 'request' | 'probe' | 'start' | 'stop' | 'kill' | 'heartbeat' | 'value' | 'removed';

export interface TokenLook {
  readonly kind: TokenKind;
  readonly text: string | undefined;
}

const LETTERS_MAX = 36;
/** Token.module.css draws a label's letters at this width, with this much around them. */
const LABEL_PX = { letter: 9, padding: 26 };
const SIGNALS: Readonly<Partial<Record<DeedCode, string>>> = { preStop: 'preStop', stopSignal: 'SIGTERM', killSignal: 'SIGKILL' };

function kindOf({ kind, deed, carries }: ClusterCause): TokenKind {
  if (kind === 'create' || kind === 'schedule') return 'record';
  if (kind === 'probe' || kind === 'heartbeat') return kind;
  if (kind === 'outOfMemory' || deed.code === 'killSignal') return 'kill';
  if (deed.code === 'loseEndpoint') return 'removed';
  if (carries || kind === 'autoscale' || kind === 'scale' || kind === 'pull') return 'value';
  if (kind === 'signal' || kind === 'delete' || kind === 'evict' || deed.code === 'deleteObject' || deed.code === 'backOff') return 'stop';
  return kind === 'start' || kind === 'restart' || kind === 'fault' ? 'start' : 'object';
}

function contentOf({ kind, deed, target, carries }: ClusterCause, layers: Layers): string | undefined {
  const { count, image, question } = deed.params ?? {};
  if (carries !== undefined) return carries;
  if (deed.code === 'scale') return `replicas: ${count}`;
  if (kind === 'pull') return String(image);
  if (kind === 'probe') return String(question);

  const isNamedRecord = (kind === 'create' || kind === 'schedule') && layers.has('names');
  return isNamedRecord && target.type === 'pod' ? shortPodName(target.key.slice(target.key.indexOf('/') + 1)) : SIGNALS[deed.code];
}

export function tokenOf(cause: ClusterCause, layers: Layers): TokenLook {
  const letters = Array.from((contentOf(cause, layers) ?? '').trim().replaceAll(/\s+/g, ' '));
  const text = letters.length > LETTERS_MAX ? `${letters.slice(0, LETTERS_MAX - 1).join('')}…` : letters.join('');
  return { kind: kindOf(cause), text: text || undefined };
}

/** Returns the way of a token's middle. A label keeps far enough from the sides of the picture to be read whole. */
export function wayWithin(bounds: Box, { kind, text }: TokenLook, line: Line): Line {
  if (text === undefined || kind === 'record') return line;

  const reach = Math.min(bounds.width, text.length * LABEL_PX.letter + LABEL_PX.padding) / 2;
  return line.map(({ x, y }) => ({ x: clamp(x, bounds.x + reach, bounds.x + bounds.width - reach), y }));
}
