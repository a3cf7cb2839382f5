import { SITE_CONTAINER, type Stage } from '../stage.ts';

export const settings: Stage = {
  need: { en: 'a site that reads its price from a ConfigMap', 'zh-CN': '网站从 ConfigMap 读取价格' },
  manifest: {
    add: `apiVersion: v1
kind: ConfigMap
metadata:
  name: site
data:
  PRICE: "20"
`,
    set: { 'Deployment/site': { [`${SITE_CONTAINER}.envFrom`]: [{ configMapRef: { name: 'site' } }] } },
  },
};
