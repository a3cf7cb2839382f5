// Compares the path that a client has asked a proxy for with the one that the proxy has sent on.
import type { PathRewrite } from '#protocol/cluster.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { proxyExplanationOf } from './request.ts';

const withoutQuery = (path: string): string => path.replace(/\?.*/, '');

/** Undefined if the path has stayed the same, or the server is no proxy. */
export function rewriteOf(kernel: Kernel, connectId: number, askedPath: string): PathRewrite | undefined {
  const { decision } = proxyExplanationOf(kernel, connectId) ?? {};
  if (!decision || 'status' in decision) return undefined;

  const [asked, path] = [withoutQuery(askedPath), withoutQuery(decision.asked.path)];
  if (asked === path) return undefined;

  // Under the rule `/shop`, `/shop/look.css` may become `/look.css`, and `/shop` may become `/`. Nothing is lost in either.
  const rulePath = (decision.rule?.path ?? '').replace(/\(.*/, '');
  const lastPart = asked.slice(rulePath.length).split('/').findLast(Boolean);
  return { asked, path, losesPath: lastPart !== undefined && !path.includes(lastPart) };
}
