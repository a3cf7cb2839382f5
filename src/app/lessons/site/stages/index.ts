import type { StageName } from '../site.ts';
import type { Stage } from '../stage.ts';
import { address } from './address.ts';
import { deployment } from './deployment.ts';
import { image } from './image.ts';
import { labels } from './labels.ts';
import { page } from './page.ts';
import { pod } from './pod.ts';
import { release } from './release.ts';
import { requests } from './requests.ts';
import { service } from './service.ts';
import { settings } from './settings.ts';
import { uploads } from './uploads.ts';

export const STAGES: Readonly<Record<StageName, Stage>> = {
  none: { need: { en: 'an empty cluster', 'zh-CN': '一个空集群' } },
  pod,
  deployment,
  service,
  page,
  image,
  labels,
  requests,
  settings,
  address,
  release,
  uploads,
};
