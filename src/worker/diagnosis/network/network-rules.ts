// The rules about traffic that is routed or filtered: Ingresses, the Gateway API and NetworkPolicies.
export { gatewayFindings, ingressFindings, routeFindings } from './ingress-findings.ts';
export { policyFindings } from './policy-findings.ts';
