// The course, in its order. A new lesson is a file, an import and a word in its chapter; lessons.test.ts solves it.
import type { Chapter } from '../lesson.ts';
import { aFullDisk } from './a-full-disk.ts';
import { aLostName } from './a-lost-name.ts';
import { aNameForMany } from './a-name-for-many.ts';
import { aNodeDies } from './a-node-dies.ts';
import { aReasonPerNode } from './a-reason-per-node.ts';
import { aRequest } from './a-request.ts';
import { aShareForTheNew } from './a-share-for-the-new.ts';
import { aSilentPart } from './a-silent-part.ts';
import { antiAffinity } from './anti-affinity.ts';
import { behindANode } from './behind-a-node.ts';
import { binPacking } from './bin-packing.ts';
import { dataThatStays } from './data-that-stays.ts';
import { detective } from './detective.ts';
import { firstDeployment } from './first-deployment.ts';
import { firstPod } from './first-pod.ts';
import { fromOutside } from './from-outside.ts';
import { keepANodeFree } from './keep-a-node-free.ts';
import { maintenance } from './maintenance.ts';
import { moreUnderLoad } from './more-under-load.ts';
import { noPodsAtAll } from './no-pods-at-all.ts';
import { nodeAffinity } from './node-affinity.ts';
import { oneAddressForAll } from './one-address-for-all.ts';
import { outOfReach } from './out-of-reach.ts';
import { podAffinity } from './pod-affinity.ts';
import { podsComeBack } from './pods-come-back.ts';
import { priority } from './priority.ts';
import { rollingUpdate } from './rolling-update.ts';
import { roomOnANode } from './room-on-a-node.ts';
import { settings } from './settings.ts';
import { startsAndDies } from './starts-and-dies.ts';
import { topologySpread } from './topology-spread.ts';
import { twoOfThree } from './two-of-three.ts';
import { whoIsMissed } from './who-is-missed.ts';
import { whoMayWhat } from './who-may-what.ts';
import { workThatEnds } from './work-that-ends.ts';

export const CHAPTERS: readonly Chapter[] = [
  {
    title: { en: 'How a cluster works', 'zh-CN': '集群如何运转' },
    lessons: [firstPod, firstDeployment, podsComeBack, aRequest, roomOnANode],
  },
  {
    title: { en: 'Reaching an application', 'zh-CN': '访问应用' },
    lessons: [aNameForMany, fromOutside, oneAddressForAll, aShareForTheNew],
  },
  {
    title: { en: 'Running an application', 'zh-CN': '运行应用' },
    lessons: [rollingUpdate, settings, dataThatStays, workThatEnds, moreUnderLoad],
  },
  {
    title: { en: 'Scheduling', 'zh-CN': '调度' },
    lessons: [binPacking, nodeAffinity, podAffinity, antiAffinity, topologySpread, priority],
  },
  {
    title: { en: 'Operating a cluster', 'zh-CN': '运维集群' },
    lessons: [keepANodeFree, aNodeDies, behindANode, aFullDisk, maintenance, whoMayWhat, whoIsMissed, twoOfThree],
  },
  {
    title: { en: 'Troubleshooting', 'zh-CN': '故障排查' },
    lessons: [detective, noPodsAtAll, aReasonPerNode, startsAndDies, outOfReach, aLostName, aSilentPart],
  },
];

export const LESSONS = CHAPTERS.flatMap(({ lessons }) => lessons);
