import { isObject } from '#lib/base/is-object.ts';
import { isSameValue } from '#lib/yaml/rewrite.ts';
import { SITE_CONTAINER, type Stage, isBetween } from '../stage.ts';

const IMAGE = 'student/site:v2';

/** Whether a probe asks for the site's page or port, at a pace that the later lessons can wait for. */
export function isProbeOfSite(probe: unknown): boolean {
  if (!isObject(probe)) return false;

  const { periodSeconds = 10, initialDelaySeconds = 0, ...handler } = probe;
  const handlers = [{ httpGet: { path: '/', port: 80 } }, { tcpSocket: { port: 80 } }];
  return isBetween(1, 10)(periodSeconds) && isBetween(0, 30)(initialDelaySeconds) && handlers.some((each) => isSameValue(each, handler));
}

export const release: Stage = {
  need: { en: 'a site that can be updated without losing a visit', 'zh-CN': '网站更新时不会丢失访问' },
  image: IMAGE,
  manifest: {
    set: {
      'Deployment/site': {
        [`${SITE_CONTAINER}.image`]: IMAGE,
        [`${SITE_CONTAINER}.readinessProbe`]: { httpGet: { path: '/', port: 80 } },
        [`${SITE_CONTAINER}.lifecycle`]: { preStop: { sleep: { seconds: 5 } } },
      },
    },
  },
  free: [
    { object: 'Deployment/site', path: `${SITE_CONTAINER}.readinessProbe`, accepts: isProbeOfSite },
    { object: 'Deployment/site', path: `${SITE_CONTAINER}.lifecycle.preStop.sleep.seconds`, accepts: isBetween(2, 20) },
  ],
};
