import { expect, test } from 'vitest';
import { PageCluster } from '#testing/page-cluster.ts';
import { command } from '#testing/story.ts';

test('going back to just before an input replays nothing, and gives the same cluster again', () => {
  const cluster = new PageCluster();
  const { host } = cluster;
  const session = host['session'];
  const give = () => {
    host.handle({ type: 'input', input: command('create deployment web --image=nginx:1.27') });
    host.handle({ type: 'story', move: 'result', playing: false });
    return host.save();
  };

  cluster.play(40);
  const first = give();
  const { position, atUs } = first.inputs[0]!;

  for (let round = 0; round < 2; round++) {
    let replays = 0;
    session.onAdvance = () => replays++;
    host.handle({ type: 'seek', to: { beforeInput: 0 } });
    expect([replays, session.position, session.kernel.nowUs]).toEqual([0, position, atUs]);

    host.handle({ type: 'fork' });
    expect(give()).toEqual(first);
  }
});

test('without its input, the idle time before it is gone too', () => {
  const cluster = new PageCluster();
  const { host } = cluster;
  const session = host['session'];

  cluster.play(40);
  const { position, kernel } = session;
  const deliveredUs = kernel.trace.get(kernel.trace.idAt(position))!.deliverUs;
  expect(kernel.nowUs).toBeGreaterThan(deliveredUs);

  host.handle({ type: 'input', input: command('create deployment web --image=nginx:1.27') });
  host.handle({ type: 'undo' });
  cluster.play(10);
  session.seek(position);
  expect(kernel.nowUs).toBe(deliveredUs);
});
