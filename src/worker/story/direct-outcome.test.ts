import { expect, test } from 'vitest';
import { StoryPlayer, captionText } from '../../testing/story.ts';

test('the outcome of a command on a node or of a request says what it did', () => {
  const player = new StoryPlayer();
  const outcomeOf = (line: string): string => {
    const [first = '', ...args] = line.split(' ');
    const program = (['ssh', 'curl'] as const).find((each) => each === first);
    const last = player.playToOutcome({ type: 'kubectl', args, files: [], ...(program && { program }) }).at(-1);
    return last ? captionText(last) : '';
  };
  expect(outcomeOf('ssh node-1 mkdir /sys/fs/cgroup/demo')).toBe('Done: the kernel of node-1 has created the cgroup demo.');
  expect(outcomeOf('ssh node-1 echo 10000 100000 > /sys/fs/cgroup/demo/cpu.max')).toContain('what you wrote to demo/cpu.max');
  expect(outcomeOf('ssh node-2 touch /tmp/note')).toBe('Done: /tmp/note has changed on the disk of node-2.');
  expect(outcomeOf('ssh node-2 ps')).toContain('the command ran on node-2');
  outcomeOf('kubectl create deployment web --image=nginx');
  outcomeOf('kubectl create service nodeport web --tcp=80 --node-port=30080');
  expect(outcomeOf('curl 172.18.0.2:30080')).toBe('Done: 172.18.0.2 answered with 200 OK.');
  expect(outcomeOf('kubectl exec deploy/web -- curl web/missing')).toBe('Done: web answered with 404 Not Found.');
  expect(outcomeOf('kubectl exec deploy/web -- touch /tmp/note')).toContain('inside a container');
  expect(outcomeOf('kubectl get pods')).toContain('Nothing changed');
});

test('describes the last outcome when fast playback has run past it', () => {
  const player = new StoryPlayer();
  player.submitInput('create deployment web --image=nginx:1.27');
  player.send({ type: 'seek', to: { timeUs: player.model.nowUs + 120_000_000 } });
  expect(player.move('stay').caption.code).toBe('doneRunning');
});
