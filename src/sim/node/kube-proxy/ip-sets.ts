// The ipsets that the rules of ipvs mode match against (models pkg/proxy/ipvs/ipset.go).

/** `match` selects the packet fields that are looked up. */
interface IpSetInfo {
  readonly match: 'dst' | 'dst,dst' | 'dst,dst,src';
  readonly comment: string;
}

export const IP_SETS = {
  'KUBE-LOOP-BACK': { match: 'dst,dst,src', comment: 'Kubernetes endpoints dst ip:port, source ip for solving hairpin purpose' },
  'KUBE-CLUSTER-IP': { match: 'dst,dst', comment: 'Kubernetes service cluster ip + port for masquerade purpose' },
  'KUBE-EXTERNAL-IP': { match: 'dst,dst', comment: 'Kubernetes service external ip + port for masquerade and filter purpose' },
  'KUBE-EXTERNAL-IP-LOCAL': { match: 'dst,dst', comment: 'Kubernetes service external ip + port with externalTrafficPolicy=local' },
  'KUBE-LOAD-BALANCER': { match: 'dst,dst', comment: 'Kubernetes service lb portal' },
  'KUBE-LOAD-BALANCER-LOCAL': { match: 'dst,dst', comment: 'Kubernetes service load balancer ip + port with externalTrafficPolicy=local' },
  'KUBE-LOAD-BALANCER-FW': { match: 'dst,dst', comment: 'Kubernetes service load balancer ip + port for load balancer with sourceRange' },
  'KUBE-LOAD-BALANCER-SOURCE-IP': {
    match: 'dst,dst,src',
    comment: 'Kubernetes service load balancer ip + port + source IP for packet filter purpose',
  },
  'KUBE-LOAD-BALANCER-SOURCE-CIDR': {
    match: 'dst,dst,src',
    comment: 'Kubernetes service load balancer ip + port + source cidr for packet filter purpose',
  },
  'KUBE-NODE-PORT-TCP': { match: 'dst', comment: 'Kubernetes nodeport TCP port for masquerade purpose' },
  'KUBE-NODE-PORT-LOCAL-TCP': { match: 'dst', comment: 'Kubernetes nodeport TCP port with externalTrafficPolicy=local' },
  'KUBE-NODE-PORT-UDP': { match: 'dst', comment: 'Kubernetes nodeport UDP port for masquerade purpose' },
  'KUBE-NODE-PORT-LOCAL-UDP': { match: 'dst', comment: 'Kubernetes nodeport UDP port with externalTrafficPolicy=local' },
  'KUBE-NODE-PORT-SCTP-HASH': {
    match: 'dst,dst',
    comment: "Kubernetes nodeport SCTP port for masquerade purpose with type 'hash ip:port'",
  },
  'KUBE-NODE-PORT-LOCAL-SCTP-HASH': {
    match: 'dst,dst',
    comment: "Kubernetes nodeport SCTP port with externalTrafficPolicy=local with type 'hash ip:port'",
  },
  'KUBE-HEALTH-CHECK-NODE-PORT': { match: 'dst', comment: 'Kubernetes health check node port' },
  'KUBE-IPVS-IPS': { match: 'dst', comment: 'Addresses on the ipvs interface' },
} as const satisfies Readonly<Record<string, IpSetInfo>>;
export type IpSet = keyof typeof IP_SETS;
