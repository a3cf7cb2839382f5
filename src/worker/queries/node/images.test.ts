import { expect, test } from 'vitest';
import type { FollowedImage, ImagesAnswer } from '#protocol/index.ts';
import { StoryPlayer } from '#testing/story.ts';

const NODES = ['node-1', 'node-2', 'node-3'];
const player = new StoryPlayer();

function docker(line: string, script = ''): void {
  const files = [
    { name: 'Dockerfile', text: 'FROM busybox:1.36\nADD about.html /\nADD start.sh /\nCMD ["sleep", "3600"]\n' },
    { name: 'about.html', text: 'hello' },
    { name: 'start.sh', text: script },
  ];
  player.playToOutcome({ type: 'kubectl', program: 'docker', args: line.split(' '), files });
}

function followed(): FollowedImage | undefined {
  return (player.host.handle({ type: 'query', query: { type: 'images', name: '', nodes: NODES } }) as ImagesAnswer).image;
}

const ofLayers = <T>(read: (layer: FollowedImage['layers'][number]) => T): readonly T[] | undefined =>
  followed()
    ?.layers.filter(({ hasFiles }) => hasFiles)
    .map(read);

test('an image is followed from its build through the registry to a node', () => {
  expect(followed()).toBeUndefined();
  docker('build -t student/a:v1 .', 'one');
  expect(followed()).toMatchObject({ name: 'student/a:v1', build: { node: 'node-1' }, isInRegistry: false, onNodes: [] });
  expect(ofLayers(({ isCached }) => isCached)).toEqual([false, false, false]);

  docker('push student/a:v1');
  player.playToOutcome('run a --image=student/a:v1');
  expect(followed()).toMatchObject({ isInRegistry: true, onNodes: [expect.any(String)] });

  docker('build -t student/a:v2 .', 'two');
  expect(ofLayers(({ isCached }) => isCached)).toEqual([false, true, false]);
  expect(ofLayers(({ sharedWith }) => sharedWith.includes('student/a:v1'))).toEqual([true, true, false]);
  expect(ofLayers(({ isInRegistry, onNodes }) => [isInRegistry, onNodes.length])).toEqual([
    [true, 1],
    [true, 1],
    [false, 0],
  ]);
  expect(followed()?.earlierCopies).toEqual([]);

  docker('build -t student/a:v1 .', 'three');
  const query = { type: 'images', name: 'student/a:v1', nodes: NODES } as const;
  const { image } = player.host.handle({ type: 'query', query }) as ImagesAnswer;
  expect(image).toMatchObject({ onNodes: [], earlierCopies: [{ layers: [{ createdBy: 'ADD start.sh /' }] }] });
});
