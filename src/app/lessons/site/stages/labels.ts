import type { Stage } from '../stage.ts';

export const labels: Stage = {
  need: { en: 'a Service that selects only your site’s pods', 'zh-CN': 'Service 只选中网站自己的 Pod' },
  manifest: {
    set: { 'Deployment/site': { 'spec.template.metadata.labels.env': 'prod' }, 'Service/site': { 'spec.selector.env': 'prod' } },
  },
};
