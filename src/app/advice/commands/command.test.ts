import { beforeAll, expect, test } from 'vitest';
import { PageTerminal } from '#testing/page-terminal.ts';
import { startAdvice } from '../files/testing.ts';
import type { CommandAdvice } from './command-text.ts';

let terminal: PageTerminal;
let pod = '';

beforeAll(async () => {
  startAdvice();
  terminal = new PageTerminal();
  terminal.files.set('shop.yaml', 'apiVersion: v1\nkind：Pod\n');
  await terminal.type('kubectl create deployment web --image=nginx; kubectl create deployment pair --image=nginx --replicas=2; sleep 20');
  pod = await terminal.type('kubectl get pods -l app=web -o jsonpath={.items[0].metadata.name}');
});

async function type(line: string): Promise<Partial<CommandAdvice> & { readonly output: string }> {
  const { adviseOnCommand } = await import('./command.ts');
  const output = await terminal.type(line);
  return { output, ...(await adviseOnCommand(line, output, terminal.around)) };
}

test.each(['delete pod NAME', 'logs NAME', 'describe pod/NAME', 'exec NAME -- ls'])(
  '%s gets the full name of a shortened one',
  async (line) => {
    for (const start of ['web-', 'web-…-', 'web-...-', '…', '']) {
      const { output, sentence, fixed } = await type(`kubectl ${line.replace('NAME', start + pod.slice(-5))}`);
      expect(output).toContain('(NotFound)');
      expect(sentence).toContain(pod);
      expect(fixed).toBe(`kubectl ${line.replace('NAME', pod)}`);
    }
  },
);

test('a command that kubectl lacks gets a way on', async () => {
  expect((await type(`kubectl restart pod ${pod}`)).sentence).toContain('kubectl rollout restart deployment');
  expect((await type('kubectl launch web')).sentence).toContain('kubectl help');
});

test.each([
  ['kubectl log deploy/web', 'kubectl logs deploy/web'],
  ['kubectl aply -f shop.yaml', 'kubectl apply -f shop.yaml'],
  ['kubectl gte pods', 'kubectl get pods'],
])('%s gets the likeliest of the commands that kubectl suggests', async (line, fixed) => {
  expect(await type(line)).toMatchObject({ sentence: expect.stringContaining('Did you mean'), fixed });
});

test('scaling leads to the workload, and not to a pod’s full name or a Service', async () => {
  const ofPod = await type('kubectl scale pod web --replicas=2');
  expect([ofPod.sentence, ofPod.fixed]).toEqual([expect.stringContaining('Scale the Deployment'), undefined]);

  await type('kubectl expose deployment pair --port=80');
  expect((await type('kubectl scale pair --replicas=2')).sentence).toMatch(/: deployment pair$/);
});

test.each([
  ['kubectl apply shop.yaml', '“-f” is missing', 'kubectl apply -f shop.yaml'],
  ['kubectl delete shop.yaml -n a', '“-f” is missing', 'kubectl delete -f shop.yaml -n a'],
  ['$ kubectl get pods\n$ kubectl get nodes', 'prompt', 'kubectl get pods\nkubectl get nodes'],
  ['[root@master ~]# kubectl get pods –A', 'prompt', 'kubectl get pods -A'],
  ['kubectl scale deploy／web －－replicas＝１', 'full-width', 'kubectl scale deploy/web --replicas=1'],
  ['kubectl get pods –show-labels ｜ grep web', 'long dash', 'kubectl get pods --show-labels | grep web'],
  ['kubectl exec deploy/web — ls', 'long dash', 'kubectl exec deploy/web -- ls'],
  ['kubectl create configmap a --from-literal=b=“你好，世界”', 'curly', 'kubectl create configmap a --from-literal=b="你好，世界"'],
  ['kubectl patch deploy web -p ‘{“spec”: {}}’', 'curly', `kubectl patch deploy web -p '{"spec": {}}'`],
  ['kubectl get\u200b pods', 'zero-width', 'kubectl get pods'],
  ['kubectl apply -f - <<EOF\napiVersion：v1\nEOF', 'full-width', 'kubectl apply -f - <<EOF\napiVersion: v1\nEOF'],
  ["ssh node-1 'wget –qO- –timeout=1 web'", 'long dash', "ssh node-1 'wget -qO- --timeout=1 web'"],
  ['kubectl exec deploy/web wget -qO- http://web', 'missing before wget', 'kubectl exec deploy/web -- wget -qO- http://web'],
  ['kubectl exec deploy/web --nginx -s quit', 'A space is missing', 'kubectl exec deploy/web -- nginx -s quit'],
  ['kubectl exec -it -n default deploy/web ls | wc', 'missing before ls', 'kubectl exec -it -n default deploy/web -- ls | wc'],
  ['kubectl run a --image busybox sh -c "echo a"', 'missing before sh', 'kubectl run a --image busybox -- sh -c "echo a"'],
  ['kubectl debug a --image=busybox wget -qO- web', 'missing before wget', 'kubectl debug a --image=busybox -- wget -qO- web'],
  ['kubectl create job a --image=busybox sh -c date', 'missing before sh', 'kubectl create job a --image=busybox -- sh -c date'],
  ['kubectl describe web', 'its kind before it', 'kubectl describe deployment web'],
  ['kubectl delete pod pair', 'Nothing of that kind', undefined],
  ['kubeclt get pods', 'Did you mean', 'kubectl get pods'],
  ['kubectl get deploy wbe', 'Did you mean', 'kubectl get deploy web'],
  ['kubectl get deplyoment', 'Did you mean', 'kubectl get deployment'],
  ['kubectl get pods -n kube-sytem', 'Did you mean', 'kubectl get pods -n kube-system'],
  ['kubectl -n kube-system get deploy cordns', 'Did you mean', 'kubectl -n kube-system get deploy coredns'],
  ['kubectl logs deploy/web -c ngnix', 'Did you mean', 'kubectl logs deploy/web -c nginx'],
  ['kubectl apply -f shop.yml', 'Did you mean', 'kubectl apply -f shop.yaml'],
  ['docker pull ngnix:1.27', 'Did you mean', 'docker pull nginx:1.27'],
  ['docker build -t shop:1', 'a space and a dot', 'docker build -t shop:1 .'],
  ['docker build -t shop:1.', 'a space and a dot', 'docker build -t shop:1 .'],
  ['docker run -p 80:80', 'needs IMAGE after', undefined],
  ['docker logs', 'needs CONTAINER after', undefined],
  ['kubectl run typo --image=ngnix', 'If you meant nginx', undefined],
  ['kubectl logs pair', 'Similar names', undefined],
  ['kubectl create namespace My_Shop', 'lower-case letters', undefined],
])('%j', async (line, says, corrected) => {
  const { sentence, fixed } = await type(line);
  expect(sentence).toContain(says);
  expect(fixed).toBe(corrected);
});

test.each(['kubectl get pod database', 'kubectl get jobs', 'kubectl run a --imge nginx', 'echo 你好，世界 "a — “b” c" # 注释：“x”'])(
  '%s gets no advice',
  async (line) => {
    expect((await type(line)).sentence).toBeUndefined();
  },
);

test('a selector that the shell cannot parse gets its quotes', async () => {
  const { adviseOnCommand } = await import('./command.ts');
  const advice = await adviseOnCommand('kubectl get pods -l app in (web,pair)', '', terminal.around);

  expect(advice?.sentence).toContain('in quotes');
  expect(advice?.fixed).toBe('kubectl get pods -l "app in (web,pair)"');
});
