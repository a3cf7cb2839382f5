import { describe, expect, test } from 'vitest';
import { FLANNEL } from '#lib/catalog/addons/flannel.ts';
import { INIT, Lab, PREPARE } from '#testing/lab.ts';
import { apply, command } from '#testing/story.ts';
import { WorldHost } from '../host.ts';

describe('setting up a cluster', () => {
  test('kubectl is refused, and swap stops the kubelet until kubeadm is reset and swap is off', () => {
    const lab = new Lab();
    expect(lab.model.facts.setup?.machines.map(({ firewall, selinux, isSwapOn }) => [firewall, selinux, isSwapOn])).toEqual(
      Array.from({ length: 3 }, () => ['on', 'enforcing', true]),
    );
    expect(lab.run(command('get nodes'))).toMatchObject({ text: expect.stringContaining('6443 was refused'), outcome: 'noCluster' });
    const failed = lab.ssh('cp-1', INIT);
    expect(failed.codes).toEqual(['preflightWarned', 'manifestsWritten', 'kubeletSwap', 'kubeletTimeout', 'stuckInitSwap']);
    expect(failed.text).toMatch(/not healthy after 4m0s[^]*\[WARNING Swap\]/);
    expect(lab.ssh('cp-1', 'systemctl status kubelet').text).toMatch(/auto-restart[^]*running with swap on is not supported/);
    expect(lab.ssh('cp-1', INIT).text).toContain('etcd.yaml already exists');
    const { codes } = lab.ssh('cp-1', `kubeadm reset -f; swapoff -a; ${INIT}`);
    const started = codes.filter((code) => code.endsWith('Started'));
    expect(started.slice(0, 3)).toEqual(['kubeletStarted', 'etcdStarted', 'apiServerStarted']);
    expect(started.slice(3).sort()).toEqual(['controllersStarted', 'schedulerStarted']);
    expect(codes.at(-1)).toBe('noNetwork');
    expect(lab.nodes).toEqual({ 'cp-1': 'False' });
    expect(lab.model.pods.get('kube-system/kube-apiserver-cp-1')?.phase).toBe('Running');

    expect(lab.run(apply(FLANNEL.manifest.text)).outcome).toBe('stuckSelinux');
    lab.ssh('cp-1', 'setenforce 0');
    lab.run(command('delete pods --all -n kube-flannel'));
    expect(lab.nodes).toEqual({ 'cp-1': 'True' });
  });

  test('a worker joins only through an open port, with a valid token and the right CA', () => {
    const lab = new Lab();
    const join = lab.init(`swapoff -a; setenforce 0; ${INIT}`);
    lab.run(apply(FLANNEL.manifest.text));
    const rejected = lab.ssh('node-1', `swapoff -a; setenforce 0; ${join}`);
    expect(rejected).toMatchObject({ exitCode: 1, text: expect.stringContaining('no route to host'), outcome: 'stuckPort' });
    expect(lab.ssh('node-1', 'ping -c 1 cp-1 && nc -z -w 1 cp-1 6443')).toMatchObject({
      text: expect.stringContaining(' 0% packet loss'),
      exitCode: 1,
    });
    expect(lab.ssh('cp-1', 'firewall-cmd --permanent --add-port=6443/tcp').outcome).toBe('apiPortClosed');
    lab.ssh('cp-1', 'firewall-cmd --reload');
    expect(lab.ssh('node-1', join.replace(/--token \w+/, '--token zzzzzz')).codes).toContain('joinBadToken');
    expect(lab.ssh('node-1', `${join}0`).codes).toContain('joinBadHash');
    expect(lab.ssh('node-1', join).exitCode).toBe(0);
    expect(lab.nodes).toEqual({ 'cp-1': 'True', 'node-1': 'True' });

    lab.run(command('run web --image=nginx'));
    expect(lab.run(command('logs web')).text).toContain('172.18.0.3:10250: connect: no route to host');

    const saved = lab.host.save();
    const { facts, nodes, pods } = lab.host.fullUpdate();
    expect(new WorldHost(saved.config, saved).fullUpdate()).toMatchObject({ facts, nodes, pods });
  });

  test('a reboot keeps only the settings in files, and reset and undo change the whole cluster', () => {
    const lab = new Lab();
    lab.init();
    expect(lab.ssh('cp-1', 'reboot').outcome).toBe('stuckSwap');
    expect(lab.model.facts.setup?.machines[0]).toMatchObject({ firewall: 'off', selinux: 'enforcing', isSwapOn: true });
    expect(lab.run(command('get nodes')).outcome).toBe('planeDown');
    lab.ssh('cp-1', 'sed -i /swap/d /etc/fstab; reboot');
    expect(lab.run(command('get nodes')).text).toContain('control-plane');

    lab.ssh('cp-1', 'kubeadm reset -f');
    expect([lab.model.nodes.size, lab.model.pods.size, lab.model.facts.setup?.missing.length]).toEqual([0, 0, 4]);
    lab.send({ type: 'undo' });
    expect([lab.model.nodes.size, lab.model.facts.setup?.missing.length]).toEqual([1, 0]);
  });

  test('Flannel fails without --pod-network-cidr', () => {
    const lab = new Lab();
    lab.init(`${PREPARE}; kubeadm init`);
    expect(lab.run(apply(FLANNEL.manifest.text)).outcome).toBe('stuckCidr');
    expect(lab.run(command('logs -n kube-flannel ds/flannel')).text).toContain('node "cp-1" pod cidr not assigned');
  });

  test.each([
    ['kubeadm init --pod-network-cidr=10.244.0.0', "couldn't parse subnet"],
    ['kubeadm init --pod-network-cidr=172.16.0.0/12', 'overlaps with 172.18.0.2'],
    ['kubeadm init --config x.yaml', 'unable to read config from "x.yaml"'],
    ['kubeadm join', '--print-join-command'],
    ['kubeadm join cp-1:6443 --token x', 'was not of the form'],
    ['kubeadm token create', 'admin.conf: no such file'],
    ['kubeadm reset', '--force'],
    ['firewall-cmd --add-port=6443', 'INVALID_PORT'],
    ['setenforce off', 'usage'],
  ])('%s is rejected and changes nothing', (line, message) => {
    const lab = new Lab();
    const before = lab.model.facts.setup;
    expect(lab.ssh('cp-1', line)).toMatchObject({
      text: expect.stringContaining(message),
      outcome: expect.stringMatching(/^machine_(?:failed|usage|notSimulated|noFile)$/),
    });
    expect(lab.model.facts.setup).toEqual(before);
  });
});
