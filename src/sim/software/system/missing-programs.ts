// Real programs that a node does not simulate, and what each says to do instead.
import { isSimulated } from '../images/userland.ts';
import { PROGRAMS } from '../registry.ts';
import type { MachineProgram } from '../../linux/process.ts';
import { leaveOut, noEffect, alternativeHint, terminalHint } from './hints.ts';
import { exitWith, warn } from './output.ts';

const NOT_SIMULATED = 127;

/** The names of programs, and the simulated commands that do their job. */
const ALTERNATIVES: readonly (readonly [names: string, other: string])[] = [
  ['ctr nerdctl runc crun crio cri-dockerd critest', 'crictl'],
  ['dockerd buildah buildctl skopeo', 'docker'],
  ['service chkconfig update-rc.d init telinit', 'systemctl'],
  ['ifconfig route arp bridge brctl nmcli nmtui netplan ethtool ifup ifdown networkctl', 'ip addr, ip route'],
  ['netstat ss lsof fuser nmap telnet socat', 'nc -z HOST PORT'],
  ['traceroute tracepath mtr arping ping6', 'ping'],
  ['dig host resolvectl', 'nslookup'],
  ['ip6tables iptables-restore iptables-legacy iptables-nft ipset conntrack ebtables', 'iptables-save'],
  ['htop atop pstree vmstat mpstat pidstat iostat iotop sar w systemd-cgtop systemd-cgls', 'top, ps, free'],
  ['lscpu lsmem lshw dmidecode arch', 'nproc, free, uname -a'],
  ['lsblk blkid fdisk parted findmnt', 'df'],
  ['less more view zless', 'cat'],
  ['tree locate', 'find'],
  ['ufw', 'firewall-cmd, systemctl disable --now firewalld'],
  ['whereis', 'which'],
  ['modinfo insmod', 'lsmod, modprobe'],
  ['etcdutl', 'etcdctl'],
  ['scp sftp rsync', "ssh NODE cat FILE | ssh OTHER 'cat > FILE'"],
  [':w :wq :wq! :x :q :q!', 'vi FILE'],
];
/** Programs that the page's terminal has, or has advice for. */
const IN_TERMINAL = 'ssh jq diff helm kustomize minikube kind';
/** Programs that only change what the simulation leaves out, so a guide can go on without them. */
const WITHOUT_EFFECT = 'timedatectl ntpdate chronyc hwclock ssh-keygen ssh-copy-id update-ca-certificates update-ca-trust ldconfig ulimit';
const OTHERS = `
  adduser addgroup alternatives ansible ansible-playbook apk apparmor_parser aa-status aptitude at auditctl ausearch bc bunzip2 bzip2 cal
  calicoctl capsh cfssl cfssljson cgcreate cgexec cgset chage chattr chcon chpasswd chroot chrt cilium cksum cmp column comm complete cpio
  crontab dos2unix e2fsck envsubst etcd expand exportfs file flock fold fsck gcc getcap getfacl getsebool git go groupadd groupdel groups
  grub2-mkconfig grubby gunzip gzip halt hexdump iperf iperf3 iscsiadm istioctl java join k3s k9s kube-apiserver kube-controller-manager
  kube-proxy kube-scheduler kubectx kubens last ldd link ln localectl logger login loginctl logrotate losetup lsattr lspci ltrace lvcreate
  lvs make man md5sum mkfifo mkfs mkfs.ext4 mkfs.xfs mknod mkswap nice nl node npm od openssl passwd paste patch perf pip pip3 pivot_root
  poweroff pvcreate reboot renice resize2fs restorecon rmmod screen semanage setcap setfacl setsebool sha1sum sha512sum showmount shuf
  shutdown snap split strace strings swapoff swapon systemd-analyze systemd-run taskset tc tcpdump terraform tmux truncate tshark umount
  unlink unxz unzip update-alternatives update-grub useradd userdel usermod uuidgen vgcreate visudo who xxd xz yq zcat zip zypper
  kubeadm firewall-cmd getenforce setenforce sestatus`;

function programsOf(names: string, run: (name: string) => MachineProgram): readonly (readonly [string, MachineProgram])[] {
  const missing = names.split(/\s+/).filter((name) => name !== '' && !isSimulated(name) && PROGRAMS.find('node', name).length === 0);
  return missing.map((name) => [name, run(name)]);
}

const refused = (names: string, hint: (name: string) => string): ReturnType<typeof programsOf> =>
  programsOf(names, (name) => (_args, process) => exitWith(process, hint(name), NOT_SIMULATED));

export const MISSING_PROGRAMS: ReturnType<typeof programsOf> = [
  ...refused(OTHERS, leaveOut),
  ...refused(IN_TERMINAL, terminalHint),
  ...ALTERNATIVES.flatMap(([names, other]) => refused(names, (name) => alternativeHint(name, other))),
  ...programsOf(WITHOUT_EFFECT, (name) => (_args, process) => warn(process, noEffect(name))),
];
