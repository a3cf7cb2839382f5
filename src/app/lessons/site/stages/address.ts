import type { Stage } from '../stage.ts';

export const address: Stage = {
  need: { en: 'a site behind a load balancer', 'zh-CN': '网站前面有负载均衡器' },
  manifest: { set: { 'Service/site': { 'spec.type': 'LoadBalancer' } } },
};
