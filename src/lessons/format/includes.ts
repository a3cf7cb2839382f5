import { COREDNS_MANIFEST } from '../../base/manifests/coredns.ts';
import type { FileText } from '../../protocol/index.ts';
import { ingressNginx } from '../content/ingress-nginx.ts';
import { nginxGateway } from '../content/nginx-gateway.ts';

/** Long manifests that a lesson can include by name. */
export const INCLUDES: readonly FileText[] = [COREDNS_MANIFEST, ingressNginx, nginxGateway];
