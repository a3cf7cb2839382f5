// Computes the Retry-After value for rejected requests (models util/flowcontrol's dropped requests tracker).

export interface RetryAfter {
  readonly seconds: number;
  readonly doubledAtS: number;
  /** Rejection counts per second, newest first. */
  readonly rejections: readonly { readonly atS: number; readonly count: number }[];
}

export const ONE_SECOND: RetryAfter = { seconds: 1, doubledAtS: 0, rejections: [] };
const MAX_SECONDS = 32;

/** Updates the wait at most once a second. It doubles at three or more rejections per second, and shrinks at fewer than one. */
export function afterRejection(before: RetryAfter, nowS: number): RetryAfter {
  const { seconds, doubledAtS } = before;
  const [newest, ...older] = before.rejections;
  if (newest?.atS === nowS) return { ...before, rejections: [{ atS: nowS, count: newest.count + 1 }, ...older] };
  const perSecond = before.rejections.reduce((sum, { atS, count }) => (nowS - atS <= seconds ? sum + count : sum), 0) / seconds;
  const rejections = [{ atS: nowS, count: 1 }, ...before.rejections.slice(0, MAX_SECONDS)];
  if (perSecond >= 3 && nowS - doubledAtS >= seconds) return { seconds: Math.min(MAX_SECONDS, 2 * seconds), doubledAtS: nowS, rejections };
  return { seconds: perSecond < 1 ? Math.max(1, seconds - 1) : seconds, doubledAtS, rejections };
}
