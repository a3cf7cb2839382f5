// Translates a story caption and estimates its reading time.
import type { i18n as I18n } from 'i18next';
import { instanceOf, kindOf } from '#lib/kubernetes/actor-id.ts';
import type en from '#app/i18n/en/story.ts';
import type { Cause } from '#protocol/root-causes.ts';
import type { Caption, CaptionCode } from '#protocol/index.ts';
import { lettersIn, shortPodName } from '../diagram/names.ts';
import { fittedCaption } from '../diagram/pods.ts';
import { formatBytes, formatCpu } from '../node/units.ts';
import { MACHINE, isOnMachine } from '#lib/kubernetes/control-plane.ts';
import { rejectionsText } from '../findings/rejections.ts';
import { leftoversText } from './leftovers.ts';
import { reasonText } from './reason-text.ts';
import { nameList } from './name-list.ts';

/** A run of text. One that names a workload is drawn in its identity colour. */
export interface CaptionPart {
  readonly text: string;
  readonly workload?: string;
}

type Key = keyof typeof en.say;
/** Does not compile if a code has no English sentence. */
type TranslatedCode<Code extends string> = Code extends Key ? Code : `${Code}_other` extends Key ? Code : never;
const captionKey = (code: CaptionCode): TranslatedCode<CaptionCode> => code;

/** Markers around a workload's index in the translated text. Object names cannot contain them. */
const [OPEN, CLOSE] = ['\uE000', '\uE001'];
const MARKED = /\uE000(\d+)\uE001/;
const NAMED_WORKLOADS = 2;
const WORKLOAD_KIND = /^(?:Deployment|StatefulSet|DaemonSet|ReplicaSet|ReplicationController|Job|CronJob|Pod)$/;
const ACTOR_PARAMS = ['component', 'part', 'a', 'b', 'client'];
const TIER_PARAMS = ['caller', 'callee'];
const CHAINED_WORKLOADS = 4;

const nameOf = (workload: string): string => workload.slice(workload.indexOf('/') + 1);
const mark = (index: number): string => `${OPEN}${index}${CLOSE}`;

/** Joins the tiers that a request passed: `front → api → mysql`. A long chain keeps its first tier and its last two. */
function chainOf(workloads: readonly string[]): string {
  const marks = workloads.map((_, index) => mark(index));
  return (marks.length > CHAINED_WORKLOADS ? [mark(0), '…', ...marks.slice(-2)] : marks).join(' → ');
}

export const causeText = ({ code, params, kind, name }: Cause, i18n: Pick<I18n, 't'>): string =>
  i18n.t(`cause.${code}`, { ns: 'story', replace: { kind, name, ...params } });

/** Returns the key of the words that come before a caption's cause. */
function leadOfCause({ params, isNotSimulated, isLackOfCluster }: Caption): string {
  if (isNotSimulated) return 'notSimulated';
  if (isLackOfCluster) return 'lackOfCluster';
  return params['variant'] === 'ready' ? 'readyBut' : 'stuckBecause';
}

/** With `isPlain`, the sentence has no term but the components' names, if the lessons' texts have such a one. */
export function captionParts(caption: Caption, i18n: I18n, isPlain = false): readonly CaptionPart[] {
  const { code, params, workloads, cause, note, rejections, assumed } = caption;
  const { eviction, preempted, toleratedNodes, skippedNodes, measured, leftovers } = caption;
  const t = i18n.t as unknown as (key: string | readonly string[], values?: object) => string;
  const values: Record<string, string | number> = { ...params };
  const names = workloads.slice(0, workloads.length === NAMED_WORKLOADS + 1 ? undefined : NAMED_WORKLOADS).map((_, index) => mark(index));
  values['app'] = nameList(names, workloads.length - names.length, 'andMore', i18n);
  const named = workloads.findIndex((workload) => nameOf(workload) === params['name']);
  if (named >= 0 && WORKLOAD_KIND.test(String(params['kind'])) && !/service|endpoints/i.test(code)) values['name'] = mark(named);
  for (const name of TIER_PARAMS) {
    const index = workloads.findIndex((workload) => nameOf(workload) === params[name]);
    if (index >= 0) values[name] = mark(index);
  }
  values['chain'] = chainOf(workloads);
  for (const name of ACTOR_PARAMS) if (params[name]) values[name] = actorName(String(params[name]), t);
  if (params['stage']) values['stage'] = t(`stage:apiserver.phaseName.${params['stage']}`);
  if (params['why']) values['why'] = reasonText(String(params['why']), values, t);
  if (rejections) values['why'] = rejectionsText(rejections, i18n);
  if (typeof params['seconds'] === 'number') values['time'] = durationText(params['seconds'], t);
  if (typeof params['bytes'] === 'number') values['size'] = formatBytes(params['bytes']);
  if (typeof params['milli'] === 'number') values['cpu'] = formatCpu(params['milli']);
  const lead = leadOfCause(caption);
  const key = keyOf(captionKey(code), params, i18n);
  const keys = [...shouldRunKeys(caption), ...(isPlain ? [`lessons:plainCaption.${key}`] : []), `story:say.${key}`];
  const sentence = cause
    ? t(`story:${lead}`) + causeText(lead === 'readyBut' ? { ...cause, name: String(values['name']) } : cause, i18n)
    : t(keys, { replace: values });
  const wait = eviction && t('story:evictedAfter', { node: eviction.node, time: durationText(eviction.seconds, t) });
  const victims = preempted && victimsText(preempted, sentence, t);
  const toleration = toleratedNodes && t('story:onlyPermits', { nodes: toleratedNodes });
  const metric = measured && t('story:measured', measured);
  const reported = leftovers && leftoversText(leftovers, t);
  const skipped = skippedNodes && t('story:skippedNodes', skippedNodes);
  // A warning from Kubernetes matters more than a guess, and both would not fit.
  const guess = reported ? undefined : guessText(caption, i18n);
  const undecided = assumed && withoutDone([{ text: sentence }], i18n)[0]?.text;
  const own = undecided ?? (reported ? beforeLeftovers(sentence, reported, code, i18n) : sentence);
  const text = [wait, own, guess, victims, toleration, skipped, metric, reported, note && t('story:note') + causeText(note, i18n)]
    .filter(Boolean)
    .join(' ');
  return fittedCaption(tidy(text))
    .split(MARKED)
    .map((piece, index): CaptionPart => {
      const workload = index % 2 === 1 ? workloads[Number(piece)] : undefined;
      return workload === undefined ? { text: piece } : { text: nameOf(workload), workload };
    })
    .filter((part) => part.text !== '');
}

function guessText({ assumed }: Caption, i18n: I18n): string | undefined {
  if (!assumed?.cause) return undefined;
  return assumed.count > 1 ? i18n.t('shouldRun.several', { ns: 'story', count: assumed.count }) : causeText(assumed.cause, i18n);
}

/** Returns the key of the sentence that replaces a success which rests on a guess, if there is one. */
function shouldRunKeys({ code, params, assumed }: Caption): readonly string[] {
  if (assumed && code === 'doneUpdated') return ['story:shouldRun.updated'];
  if (!assumed || code !== 'doneRunning') return [];
  return [`story:shouldRun.${assumed.count > 1 ? 'many' : params['count'] === 1 ? 'one' : 'other'}`];
}

/** These outcomes say only that the pods are ready, which the picture shows too. */
const ALL_READY: ReadonlySet<CaptionCode> = new Set([
  'doneRunning',
  'pod_restarted',
  'pod_replaced',
  'workload_restarted',
  'workload_reconfigured',
]);

/** Returns the sentence of an outcome as it stands before its leftovers: without "Done:", and shorter if the two would not fit. */
function beforeLeftovers(sentence: string, reported: string, code: CaptionCode, i18n: I18n): string {
  if (ALL_READY.has(code) && !fitsTwoLines(`${sentence} ${reported}`)) return i18n.t('leftover.ready', { ns: 'story' });
  return withoutDone([{ text: sentence }], i18n)[0]?.text ?? sentence;
}

/** The words that take a capital at the start of a sentence, unlike names such as etcd and node-1. */
const ORDINARY_WORD = /^(?:an?|after|all|autoscaler|claim|devices|every|in|namespace|node|other|pods?|swap|the|this|with|you) /;

/** Leaves out the "Done:" of an outcome, which in a lesson would read as the verdict on the task. */
export function withoutDone(parts: readonly CaptionPart[], i18n: Pick<I18n, 't'>): readonly CaptionPart[] {
  const capitalise = (text: string): string => (ORDINARY_WORD.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text);
  const lead = new RegExp(`(?<=^|[.。] ?)${i18n.t('done', { ns: 'story' })}[:.：。] ?(.*)`);
  return parts.map((part) => ({ ...part, text: part.text.replace(lead, (_, rest: string) => capitalise(rest)) }));
}

/** After a long sentence, the victims go by their workloads: `batch-7867c9d5f-h4h44` becomes `batch`. */
function victimsText(
  { pods, areBare }: NonNullable<Caption['preempted']>,
  sentence: string,
  t: (key: string, values: { pods: string }) => string,
): string {
  const whole = t(areBare ? 'story:preemptedForGood' : 'story:preempted', { pods });
  const both = `${sentence} ${whole}`;
  if (fitsTwoLines(both) && fittedCaption(both) === both) return whole;
  return t('story:preempted', { pods: shortPodName(pods).replaceAll(/-…-\w+/g, '') });
}

/** The letters that two lines have beside the buttons, on a laptop and on a projector. */
const TWO_LINES = 150;

export const fitsTwoLines = (text: string): boolean => lettersIn(text) <= TWO_LINES;

/** Leaves out a note that would make the caption longer than two lines. */
export function withoutLongNote(caption: Caption, i18n: I18n): Caption {
  const { note, ...rest } = caption;
  if (!note) return caption;

  const text = captionParts(caption, i18n).map((part) => part.text);
  return fitsTwoLines(text.join('')) ? caption : rest;
}

/**
 * Chooses the sentence for the caption's `variant`, or else the singular or plural one. Chinese has no plural forms, but also needs both,
 * because the singular sentence can name the object.
 */
function keyOf(code: string, { count, variant }: Caption['params'], i18n: I18n): string {
  const has = (key: string): boolean => i18n.getResource(i18n.language, 'story', `say.${key}`) !== undefined;
  return [variant, count === 1 && 'one', 'other'].flatMap((suffix) => (suffix ? `${code}_${suffix}` : [])).find(has) ?? code;
}

function durationText(seconds: number, t: (key: string, values?: object) => string): string {
  if (seconds >= 120) return t('story:minutes', { minutes: Math.round(seconds / 60) });
  return t(seconds === 1 ? 'story:second' : 'story:seconds', { seconds });
}

function actorName(actor: string, t: (key: string, values?: object) => string): string {
  const [kind, node] = [kindOf(actor), instanceOf(actor)];
  if (isOnMachine(actor)) return kind === MACHINE ? node : t('narrator:onMachine', { who: t(`narrator:who.${kind}`), machine: node });
  return kind === 'etcd' && node !== '' ? node : t(`narrator:who.${kind}`, { node, defaultValue: actor });
}

/** Capitalises an article that begins a sentence, and removes spaces between Chinese characters. */
function tidy(text: string): string {
  return text.replace(/(^|\. )the /g, '$1The ').replace(/(?<=[\p{Script=Han}，。：]) (?=[\p{Script=Han}，。：])/gu, '');
}

/** 200 words a minute. */
const WORD_MS = 300;
/** 400 Chinese characters a minute. */
const CHARACTER_MS = 150;
/** Matches the letters of Chinese and Japanese, which have no spaces between words. */
const UNSPACED_LETTER = /[\u3040-\u9fff]/g;
const MIN_MS = 2_400;
const MAX_MS = 8_000;

export function readingMs(parts: readonly CaptionPart[]): number {
  const text = parts.map((part) => part.text).join('');
  const characters = text.match(UNSPACED_LETTER)?.length ?? 0;
  const words = text.replace(UNSPACED_LETTER, ' ').match(/[\p{L}\d][^\s，。：（）]*/gu)?.length ?? 0;
  return Math.min(MAX_MS, Math.max(MIN_MS, words * WORD_MS + characters * CHARACTER_MS));
}
