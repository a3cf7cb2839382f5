// Features that kubectl apply can reach, but that the editor's Apply does not need.
import { lazyModule } from '#lib/base/lazy-module.ts';

export const kustomize = lazyModule(() => import('./kustomize/build.ts'));
export const goTemplates = lazyModule(() => import('#lib/go/template/template.ts'));
