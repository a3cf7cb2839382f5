// Topics that students ask about, and that the simulator lacks. See docs/en/student/what-is-simulated.md.
import type { Text } from '#app/lessons/lesson.ts';
import { wordsOf } from './words.ts';

/** A topic's name, and the phrases that ask about it. */
const TOPICS: readonly (readonly [name: Text, phrases: string])[] = [
  [{ en: 'service meshes', 'zh-CN': '服务网格' }, 'service mesh|服务网格|Istio|Linkerd|Envoy'],
  [
    { en: 'CI/CD and GitOps tools', 'zh-CN': 'CI/CD 与 GitOps 工具' },
    'CI/CD|CICD|GitOps|Argo|ArgoCD|Flux|Jenkins|Tekton|持续集成|持续交付',
  ],
  [
    { en: 'Prometheus, Grafana and tracing', 'zh-CN': 'Prometheus、Grafana 与链路追踪' },
    'Prometheus|普罗米修斯|Grafana|Alertmanager|Jaeger|OpenTelemetry|链路追踪',
  ],
  [
    { en: 'managed clusters and distributions', 'zh-CN': '托管集群与发行版' },
    'EKS|GKE|AKS|OpenShift|Rancher|KubeSphere|k3s|Terraform|kops',
  ],
  [{ en: 'other orchestrators', 'zh-CN': '其他编排工具' }, 'Swarm|Mesos|Nomad|Docker Compose'],
  [
    { en: 'vertical, node and event-driven autoscaling', 'zh-CN': '垂直扩缩、节点扩缩与事件驱动扩缩' },
    'VPA|cluster autoscaler|Karpenter|KEDA|Knative',
  ],
  [
    { en: 'backups and etcd snapshots', 'zh-CN': '备份与 etcd 快照' },
    'backup etcd|etcd backup|etcd snapshot|etcd 快照|restore etcd|backup cluster|cluster backup|Velero',
  ],
  [
    { en: 'cluster upgrades', 'zh-CN': '集群升级' },
    'upgrade cluster|cluster upgrade|upgrade Kubernetes cluster|upgrade Kubernetes version|kubeadm upgrade',
  ],
  [
    { en: 'issuing and renewing certificates', 'zh-CN': '证书的签发与续期' },
    'cert-manager|renew certificate|rotate certificate|certificate rotation|certificate expired|证书过期|kubeadm certs',
  ],
  [{ en: 'audit logs', 'zh-CN': '审计日志' }, 'audit|审计'],
  [{ en: 'policy engines and security tools', 'zh-CN': '策略引擎与安全工具' }, 'OPA|Gatekeeper|Kyverno|Falco|Trivy|Vault|AppArmor'],
  [
    { en: 'PodSecurityPolicy, which Kubernetes has removed', 'zh-CN': '已从 Kubernetes 移除的 PodSecurityPolicy' },
    'PodSecurityPolicy|pod security policy|PSP',
  ],
  [{ en: 'Cilium, eBPF and Multus', 'zh-CN': 'Cilium、eBPF 与 Multus' }, 'Cilium|eBPF|Multus'],
  [{ en: 'IPv6 traffic', 'zh-CN': 'IPv6 流量' }, 'IPv6|dual stack|双栈'],
  [{ en: 'Windows nodes', 'zh-CN': 'Windows 节点' }, 'Windows node|Windows container'],
  [{ en: 'other container runtimes', 'zh-CN': '其他容器运行时' }, 'gVisor|Kata|Podman|rkt'],
  [{ en: 'gang scheduling and scheduler extenders', 'zh-CN': '成组调度与调度器扩展程序' }, 'gang scheduling|scheduler extender|Volcano'],
];

const phraseOf = (text: string): string => ` ${wordsOf(text).join(' ')} `;

export function unsimulatedTopicsIn(query: string): readonly Text[] {
  // The index reads “update” as “upgrade”, but a cluster that updates its pods is not being upgraded.
  const asked = phraseOf(query.replaceAll(/\bupdat\w+|更新/gi, 'change'));
  const topics = TOPICS.filter(([, phrases]) => phrases.split('|').some((phrase) => asked.includes(phraseOf(phrase))));
  return topics.map(([name]) => name);
}
