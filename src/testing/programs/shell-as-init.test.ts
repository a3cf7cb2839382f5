import { expect, test } from 'vitest';
import { StoryPlayer, apply, captionFaults, captionText } from '../story.ts';
import { PageCluster, pod } from '../page-cluster.ts';

const NGINX = "nginx -g 'daemon off;'";

/** An image, a command, and whether the container ends on SIGTERM. */
const CASES: readonly (readonly [string, readonly string[], boolean])[] = [
  ['nginx:1.27', ['sh', '-c', `date; ${NGINX}; date`], false],
  ['nginx:1.27', ['sh', '-c', NGINX], false],
  ['nginx:1.27', ['sh', '-c', `date; exec ${NGINX}`], true],
  ['nginx:1.27', ['bash', '-c', `date && ${NGINX}`], true],
  ['nginx:1.27', ['bash', '-c', `${NGINX} | tee /tmp/log`], false],
  ['nginx:1.27', ['sh', '-c', `trap 'exit 0' TERM; ${NGINX} & wait`], true],
  ['nginx:1.27', ['sh', '-c', `exec sh -c "exec ${NGINX}"`], true],
  ['nginx:1.27-alpine', ['sh', '-c', `date\n${NGINX}\n`], false],
  ['nginx:1.27-alpine', ['sh', '-c', `date\n${NGINX}`], true],
  ['nginx:1.27-alpine', ['sh', '-c', `${NGINX}; date`], false],
  ['nginx:1.27-alpine', ['sh', '-c', `${NGINX} & wait`], false],
  ['nginx:1.27-alpine', ['sh', '-c', 'nginx; sleep 9000'], false],
  ['redis:7', ['sh', '-c', 'redis-server'], false],
  ['redis:7', ['sh', '-c', 'exec redis-server'], true],
  ['redis:7-alpine', ['sh', '-c', 'redis-server'], true],
  ['httpd:2.4', ['sh', '-c', 'date; httpd-foreground'], false],
  ['httpd:2.4', ['httpd-foreground'], true],
  // The shell of an unknown image may replace itself.
  ['astudent/app:v1', ['sh', '-c', './migrate && ./server'], true],
  ['astudent/app:v1', ['sh', '-c', './migrate\n./server\n'], true],
];

test('a server stops on SIGTERM only if no shell stays in front of it', () => {
  const cluster = new PageCluster();
  cluster.apply(
    CASES.map(([image, command], index) => pod(`p${index}`, { image, command })),
    40,
  );
  expect(cluster.kubectl('get pods --no-headers').match(/1\/1 +Running +0/g)).toHaveLength(CASES.length);

  cluster.run(['delete', 'pods', '--all', '--wait=false'], 15);
  const left = cluster.kubectl('get pods -o name').split('\n');
  expect(CASES.map(([image, command], index) => [image, command, !left.includes(`pod/p${index}`)])).toEqual(CASES);
});

test.each([
  ['sleep 9000', 'sleep 9000'],
  ['sleep 9000\n', 'sh -c sleep 9000'],
])('ps shows the process that is PID 1: %j', (script, first) => {
  const cluster = new PageCluster();
  cluster.apply([pod('idle', { image: 'busybox:1.36', command: ['sh', '-c', script] })], 20);

  expect(cluster.run(['exec', 'idle', '--', 'ps'])).toMatch(new RegExp(`^ +1 root +\\S+ ${first}`, 'm'));
});

test.each([
  ['nginx:1.27', `date; ${NGINX}; date`, true],
  ['busybox:1.36', 'while true; do date; sleep 1; done', true],
  ['busybox:1.36', 'date; sleep 9000', false],
])('the caption and the lanes name the shell only if it is PID 1: %s, %s', (image, script, isShell) => {
  const player = new StoryPlayer();
  player.submitInput(apply(JSON.stringify(pod('sign', { image, command: ['sh', '-c', script] }))));
  player.move('result');
  const frames = player.playToOutcome('delete pod sign');

  const wait = frames.find(({ caption }) => caption.code === 'wait_termination')!;
  expect(captionText(wait)).toMatch(isShell ? /^A shell is PID 1 .* after 30/ : /^A container does not exit/);
  expect(captionFaults([wait])).toEqual([]);
  // Only a server loses something, since the others have nothing to finish.
  expect(captionText(frames.at(-1)!)).toMatch(image.startsWith('nginx') ? /^Pod sign .* the server was killed/ : /^Done/);

  const answer = player.host.handle({ type: 'query', query: { type: 'lanes' } });
  const stops = answer.type === 'lanes' ? answer.lanes?.pods[0]?.life.intervals.filter(({ state }) => state === 'stopping') : [];
  expect(stops?.map(({ detail }) => detail)).toEqual([isShell ? 'shell' : undefined]);
});
