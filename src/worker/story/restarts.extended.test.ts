import { describe, expect, it } from 'vitest';
import type { StoryFrame } from '#protocol/index.ts';
import { StoryPlayer, apply, captionFaults, captionText } from '#testing/story.ts';

const NGINX = { name: 'server', image: 'nginx:1.27' };
const CLOSED_PORT = { tcpSocket: { port: 81 }, periodSeconds: 3 };
const busybox = (script: string) => ({ name: 'server', image: 'busybox:1.36', command: ['sh', '-c', script] });

const pod = (container: object, spec: object = {}, name = 'kiosk') =>
  JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers: [container], ...spec } });

/** Returns the captions of the steps before the outcome. */
function stepTexts(frames: readonly StoryFrame[]) {
  expect(captionFaults(frames)).toEqual([]);
  return frames.filter(({ result }) => !result).map((frame) => captionText(frame));
}

const storyOf = (manifest: string) => stepTexts(new StoryPlayer().playToOutcome(apply(manifest))).join('\n');

function running(manifest: string) {
  const player = new StoryPlayer();
  player.playToOutcome(apply(manifest));
  return player;
}

describe('the story of a restart', () => {
  it.each([
    ['a liveness probe', pod({ ...NGINX, livenessProbe: CLOSED_PORT }), 'fails its liveness probe'],
    ['a startup probe', pod({ ...NGINX, startupProbe: CLOSED_PORT }), 'for a restart, because its startup probe fails'],
    [
      'a probe under OnFailure, although the server exits with 0',
      pod({ ...NGINX, livenessProbe: CLOSED_PORT }, { restartPolicy: 'OnFailure' }),
      'fails its liveness probe',
    ],
    [
      'a probe under Never',
      pod({ ...NGINX, livenessProbe: CLOSED_PORT }, { restartPolicy: 'Never' }),
      'for good, because its liveness probe fails',
    ],
    ['a hook', pod({ ...NGINX, lifecycle: { postStart: { exec: { command: ['false'] } } } }), 'because its postStart hook fails'],
    ['the memory limit', pod({ name: 'server', image: 'redis:7', resources: { limits: { memory: '6Mi' } } }), 'OOMKilled'],
  ])('names %s', (_, manifest, cause) => {
    const story = storyOf(manifest);

    expect(story).toContain(cause);
    expect(story).not.toMatch(/server finishes|exits with code/);
  });

  it('names the exit code, and no probe, if the program ends before its probe has failed often enough', () => {
    const story = storyOf(pod({ ...busybox('sleep 8; exit 3'), livenessProbe: { ...CLOSED_PORT, failureThreshold: 20 } }));

    expect(story).toContain('exits with code 3');
    expect(story).not.toContain('probe');
  });

  it('names each cause if two pods restart for different ones', () => {
    const story = storyOf(`${pod({ ...NGINX, livenessProbe: CLOSED_PORT })}\n---\n${pod(busybox('sleep 8; exit 3'), {}, 'till')}`);

    expect(story).toContain('fails its liveness probe');
    expect(story).toContain('exits with code 3');
  });

  it('names the liveness probe, and not the readiness probe that fails with it, every time', () => {
    const page = { httpGet: { path: '/index.html', port: 80 }, periodSeconds: 3 };
    const player = running(pod({ ...NGINX, readinessProbe: page, livenessProbe: page }));
    const removePage = () => stepTexts(player.playToOutcome('exec kiosk -- rm /usr/share/nginx/html/index.html')).join('\n');

    const [first, second] = [removePage(), removePage()];

    expect(first).toContain('fails its liveness probe');
    expect(second).toContain('stopped 2 times, this time because its liveness probe fails');
    expect(first + second).not.toMatch(/readiness|finishes/);
  });

  it('names a changed image', () => {
    const steps = stepTexts(running(pod(NGINX)).playToOutcome('set image pod/kiosk server=nginx:1.28'));

    expect(steps).toContain('The kubelet stops container server for a restart, because its image in the pod’s spec has changed.');
  });

  it('names a cause that came before the latest action', () => {
    // This program ignores SIGTERM, so it ends 30 seconds after the kubelet's decision.
    const player = running(pod(busybox('sleep 9999')));
    player.submitInput('set image pod/kiosk server=busybox:1.37');
    player.send({ type: 'advance', us: 5_000_000, maxMessages: 100_000 });

    const steps = stepTexts(player.playToOutcome('label pod kiosk tier=front'));

    expect(steps.join('\n')).toContain('its image in the pod’s spec has changed');
  });
});
