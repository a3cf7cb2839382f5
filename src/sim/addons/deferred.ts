// The parts of the add-ons that handle connections.
export { answerName, serverFor } from './coredns/answers.ts';
export { logLine as ingressLogLine, routeRequest as routeByIngress } from './ingress-nginx/nginx.ts';
export { answerRequest } from './metrics-server/api.ts';
export { logLine as gatewayLogLine, routeRequest as routeByGateway } from './nginx-gateway/nginx.ts';
