import { SITE_CONTAINER, type Stage } from '../stage.ts';

const IMAGE = 'student/site:v2';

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
};
