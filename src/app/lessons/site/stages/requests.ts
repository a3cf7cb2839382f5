import { SITE_CONTAINER, type Stage, isBetween } from '../stage.ts';

/** Accepts a CPU request such as `150m`. */
const isSmallRequest = (value: unknown): boolean => isBetween(50, 300)(Number(/^(\d+)m$/.exec(String(value))?.[1]));

export const requests: Stage = {
  need: { en: 'three replicas of your site, with requests', 'zh-CN': '网站有三个副本，并且设置了资源请求' },
  manifest: { set: { 'Deployment/site': { 'spec.replicas': 3, [`${SITE_CONTAINER}.resources.requests`]: { cpu: '100m' } } } },
  free: [
    { object: 'Deployment/site', path: 'spec.replicas', accepts: isBetween(3, 4) },
    { object: 'Deployment/site', path: `${SITE_CONTAINER}.resources.requests.cpu`, accepts: isSmallRequest },
  ],
};
