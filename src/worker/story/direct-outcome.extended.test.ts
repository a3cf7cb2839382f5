import { describe, expect, test } from 'vitest';
import type { StoryFrame, UserInput } from '#protocol/index.ts';
import { bareConfigOf } from '#app/state/config.ts';
import { StoryPlayer, captionText } from '#testing/story.ts';

const FILES = [
  { name: 'Dockerfile', text: 'FROM busybox\nCMD ["sleep", "1000"]\n' },
  { name: 'Broken', text: 'FROM busybox\nCOPY missing /\n' },
];

function textOf(frame: StoryFrame | undefined): string {
  if (!frame) throw new Error('the story has no outcome');
  expect(captionText(frame) + captionText(frame, 'zh-CN')).not.toMatch(/\{\{|say\./);
  return `${frame.result === 'problem' ? 'Problem: ' : ''}${captionText(frame)}`;
}

/** Runs each line, and returns those whose outcome is not as expected. A line that begins with `>` is typed into a shell. */
function wrongOutcomes(steps: readonly (readonly [string, string | RegExp])[], player = new StoryPlayer()): readonly string[] {
  const inputOf = (line: string): UserInput => {
    const inputIndex = player.model.inputs.findLastIndex(({ input }) => input.type === 'kubectl');
    if (line.startsWith('> '))
      return { type: 'kubectlType', inputIndex, sent: { connection: 0, port: 0, text: `${line.slice(2)}\n`, end: false } };
    const [first, ...args] = [...line.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
    const program = (['ssh', 'curl', 'docker'] as const).find((each) => each === first);
    return { type: 'kubectl', args, files: program === 'docker' ? FILES : [], ...(program && { program }) };
  };
  return steps.flatMap(([line, expected]) => {
    const text = textOf(player.playToOutcome(inputOf(line)).at(-1));
    return (typeof expected === 'string' ? text.includes(expected) : expected.test(text)) ? [] : `${line}: ${text}`;
  });
}

describe('docker', () => {
  test('names the image that changed, and says when none did', () => {
    const wrong = wrongOutcomes([
      ['docker build -t student/a:v1 .', 'student/a:v1 is built and stored on node-1'],
      ['docker build -t student/a:v1 .', 'Nothing changed'],
      ['docker tag student/a:v1 student/a:v2', 'student/a:v2 now names the same image as student/a:v1'],
      ['docker push student/a:v1', 'the registry now holds student/a:v1'],
      ['docker rmi student/a:v2', 'no longer has an image named student/a:v2'],
      ['docker pull redis', 'has downloaded the image redis:latest'],
      ['docker pull redis', 'Nothing changed'],
      ['docker images', 'you only looked at the images'],
    ]);
    expect(wrong).toEqual([]);
  });

  test('names a build that is played together with an earlier visit', () => {
    const player = new StoryPlayer();
    player.playToOutcome({ type: 'kubectl', program: 'docker', args: 'run -d -p 8080:80 nginx'.split(' '), files: [] });
    player.submitInput({ type: 'visit', url: 'http://localhost:8080/' });

    expect(wrongOutcomes([['docker build -t student/a:v1 .', 'student/a:v1 is built']], player)).toEqual([]);
  });

  test('is not told as work on the cluster', () => {
    const [first] = new StoryPlayer().playToOutcome({ type: 'kubectl', program: 'docker', args: ['ps'], files: [] });
    expect(textOf(first)).toContain('docker talks to the Docker daemon');
  });

  test('follows a container through its life', () => {
    const wrong = wrongOutcomes([
      ['docker run -d --name web -p 8080:80 nginx:1.27', 'port 8080 of node-1 leads to its port 80'],
      ['curl localhost:8080', 'Done: localhost answered with 200 OK.'],
      ['docker exec web hostname', 'hostname ran as an additional process inside the container web'],
      ['docker exec -it web sh', 'sh is running as an additional process'],
      ['> touch /tmp/note', '/tmp/note has changed in the writable layer of web'],
      ['> cat /missing', 'Problem: The command failed: the path /missing does not exist.'],
      ['> exit', /^(?!Problem)/],
      ['docker stop web', 'web has no process any more'],
      ['docker stop web', 'had already stopped'],
      ['docker start web', 'web runs again'],
      ['docker ps', 'Running on node-1: 1 of 1'],
      ['docker rm -f web', 'web is gone from node-1'],
      ['docker run --rm alpine true', 'ran to its end, and was then removed'],
      ['docker run --name once alpine false', 'Problem: The container once has stopped: its main process ended with exit code 1.'],
      ['docker run -d -m 50m --name small nginx:1.27', 'limited to 50 MiB of memory'],
      [
        'docker run -m 50m --name hog polinux/stress stress --vm 1 --vm-bytes 200M',
        /^Problem: The kernel has killed stress, .* memory limit/,
      ],
    ]);
    expect(wrong).toEqual([]);
  });

  test('gives the reason for a failure in plain words', () => {
    const wrong = wrongOutcomes([
      ['docker stop web', 'Problem: The command failed: node-1 has no container named web.'],
      ['docker build -f Broken .', 'line 2 of the Dockerfile'],
      ['docker run student/none', 'the registry has none with that name'],
      ['docker run -d --name web -p 8080:80 nginx:1.27', 'Done'],
      ['docker run -d --name web nginx:1.27', 'A container named web exists already'],
      ['docker run -d -p 8080:80 nginx:1.27', 'already uses port 8080'],
      ['docker rm web', 'cannot be removed while it runs'],
      ['docker exec web missing', 'has no program named missing'],
      ['docker stop', 'does not accept these arguments'],
    ]);
    expect(wrong).toEqual([]);
  });
});

describe('a shell on a node', () => {
  test('names the process or limit that changed, with its value', () => {
    const wrong = wrongOutcomes([
      ['ssh node-1', 'You are root on node-1'],
      ['> busyloop &', /busyloop runs on node-1 as PID \d+, using 200% of one CPU/],
      ['> mkdir /sys/fs/cgroup/demo', 'node-1 has a new cgroup, demo'],
      ['> pidof busyloop > /sys/fs/cgroup/demo/cgroup.procs', /busyloop, PID \d+, is now in the cgroup demo/],
      ['> echo 10000 100000 > /sys/fs/cgroup/demo/cpu.max', 'demo may use 10% of one CPU, so the kernel throttles'],
      ['> pkill busyloop', 'the signal has ended busyloop'],
      ['> unshare -fn sleep 3600 &', /sleep, PID \d+ on node-1, runs in a new net namespace/],
      ['> nsenter -t $(pgrep sleep) -n ip addr', 'ip ran in the net namespace of sleep.'],
      ['> lsns', 'only listed Linux namespaces'],
      ['> systemctl disable kubelet', 'kubelet will no longer start'],
      ['> exit', 'You have left node-1'],
    ]);
    expect(wrong).toEqual([]);
  });

  test('claims no change for a write that changes nothing', () => {
    const wrong = wrongOutcomes([
      ['ssh node-1 echo a > /tmp/note', 'Done: /tmp/note has changed on the disk of node-1.'],
      ['ssh node-1 echo a > /tmp/note', 'Nothing changed'],
      ['ssh node-1 sed -i s/absent/b/ /var/lib/kubelet/config.yaml', 'Nothing changed'],
      ['ssh node-1 sed -i s/a/b/ /tmp/note', 'has changed'],
      ['ssh node-1 mkdir /sys/fs/cgroup/demo; echo 100M > /sys/fs/cgroup/demo/memory.max', 'may now use 100 MiB'],
      ['ssh node-1 echo 104857600 > /sys/fs/cgroup/demo/memory.max', 'Nothing changed'],
      ['ssh node-1 systemctl start kubelet', 'Nothing changed: kubelet is running on node-1.'],
      ['ssh node-1 systemctl status kubelet', 'systemd reports that kubelet is running'],
      ['ssh node-1 cat /tmp/note', 'only read from node-1'],
    ]);
    expect(wrong).toEqual([]);
  });

  test('explains a line that failed, and only that line', () => {
    const wrong = wrongOutcomes([
      ['ssh node-9', 'Problem: ssh knows no machine named node-9.'],
      ['ssh node-1', 'You are root'],
      ['> missing', 'Problem: The command failed: there is no program named missing here.'],
      ['> mkdir /sys/fs/cgroup/demo', 'Done'],
      ['> echo lots > /sys/fs/cgroup/demo/memory.max', 'Problem: The kernel rejected that value'],
      ['> echo "cat: x: No such file or directory"', /^Done/],
    ]);
    expect(wrong).toEqual([]);
  });

  test('reports an OOM kill, also one that comes after the command', () => {
    const player = new StoryPlayer();
    const wrong = wrongOutcomes(
      [
        ['ssh node-1 mkdir /sys/fs/cgroup/demo; echo 100M > /sys/fs/cgroup/demo/memory.max', 'Done'],
        [
          'ssh node-1 malloc & echo $! > /sys/fs/cgroup/demo/cgroup.procs',
          'killed malloc, because demo reached its memory limit of 100 MiB',
        ],
        ['ssh node-1', 'You are root'],
        ['> malloc & echo $! > /sys/fs/cgroup/demo/cgroup.procs', 'is now in the cgroup demo'],
      ],
      player,
    );
    expect(wrong).toEqual([]);
    expect(textOf(player.move('result'))).toContain('The kernel has killed malloc');
  });
});

test('says what a request or a command in a pod did', () => {
  const wrong = wrongOutcomes([
    ['kubectl create deployment web --image=nginx', 'Done'],
    ['kubectl create service nodeport web --tcp=80 --node-port=30080', 'Done'],
    ['curl 172.18.0.2:30080', 'Done: 172.18.0.2 answered with 200 OK.'],
    ['curl web', 'Problem: Your terminal is outside the cluster and cannot resolve web'],
    ['curl http：//web', 'Problem: The name http： could not be resolved'],
    ['kubectl exec deploy/web -- curl web/missing', /^Problem: The request reached pod web-.* 404 Not Found/],
    ['kubectl run box --image=busybox -- sleep 9999', 'Done'],
    ['kubectl exec box -- nslookup web', 'web.default.svc.cluster.local resolves to 10.'],
    ['kubectl exec box -- nslookup absent', 'Problem: The name absent could not be resolved'],
    ['kubectl exec deploy/web -- curl http://box', 'Problem: box is a pod, and other pods cannot find it by its name'],
    ["kubectl exec box -- sh -c 'sleep 1 &'", 'stays a zombie'],
    ['kubectl run shared --image=busybox --overrides={"spec":{"shareProcessNamespace":true}} -- sleep 9999', 'Done'],
    ["kubectl exec shared -- sh -c 'sleep 1 &'", 'in pod shared, a sleep process has ended and was reaped'],
    ['kubectl exec box -- bash', 'has no program named bash'],
  ]);
  expect(wrong).toEqual([]);
});

test('says where the network stopped a request', () => {
  const player = new StoryPlayer();
  const wrong = wrongOutcomes(
    [
      ['kubectl run box --image=busybox -- sleep 9999', 'Done'],
      ['kubectl exec box -- hostname', 'the command ran inside pod box, on node-'],
      ['kubectl create service nodeport web --tcp=80 --node-port=30080', /./],
      ['kubectl exec box -- wget -T 3 -qO- web', 'Problem: Service web has no ready endpoints, so node-'],
      ['curl 172.18.0.2:30080', 'Problem: Service web has no ready endpoints, so node-1 refused the connection.'],
      ['kubectl create deployment web --image=nginx', 'Done'],
      ['kubectl exec box -- wget -T 3 -qO- web:81', 'Service web has no port 81'],
      ['curl 172.18.0.2', 'it reached port 80 of node-1, where nothing listens'],
      ['kubectl create service clusterip other --tcp=80:8080', /./],
      ['kubectl set selector service other app=web', /./],
      ['kubectl exec box -- wget -T 3 -qO- other', /it reached port 8080 of web-\S+, where nothing listens/],
    ],
    player,
  );
  const applyPolicy = (spec: object): void => {
    const text = JSON.stringify({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'closed' }, spec });
    player.playToOutcome({ type: 'kubectl', args: ['apply', '-f', 'policy.json'], files: [{ name: 'policy.json', text }] });
  };
  expect(wrong).toEqual([]);
  applyPolicy({ podSelector: { matchLabels: { app: 'web' } } });
  expect(wrongOutcomes([['kubectl exec box -- wget -T 3 -qO- web', 'NetworkPolicy closed dropped the request']], player)).toEqual([]);
  applyPolicy({ podSelector: {}, policyTypes: ['Egress'] });
  expect(wrongOutcomes([['kubectl exec box -- wget -qO- web', 'NetworkPolicy closed dropped the DNS query']], player)).toEqual([]);
});

test('says what a setting means for a machine of a new cluster', () => {
  const wrong = wrongOutcomes(
    [
      ['ssh cp-1 swapoff -a; kubeadm init', 'cp-1 is a node'],
      ['ssh cp-1 swapoff -a', 'changed no file, process or setting'],
      ['ssh cp-1 sed -i /absent/d /etc/fstab', 'Nothing changed'],
      ['ssh cp-1 setenforce 0', 'SELinux does not keep a network plugin'],
      ['ssh cp-1 systemctl stop firewalld', 'other machines can reach the API server'],
      ['ssh cp-1 kubeadm token create', 'now accepts this token'],
    ],
    new StoryPlayer(bareConfigOf(3)),
  );
  expect(wrong).toEqual([]);
});

test('describes the last outcome when fast playback has run past it', () => {
  const player = new StoryPlayer();
  player.submitInput('create deployment web --image=nginx:1.27');
  player.send({ type: 'seek', to: { timeUs: player.model.nowUs + 120_000_000 } });
  expect(player.move('stay').caption.code).toBe('doneRunning');
});
