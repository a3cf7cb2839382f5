// Stands in for the admission webhook of ingress-nginx, which the add-on's manifests leave out because admission is synchronous.
import { hasRule } from '#lib/base/compat/rules.ts';
import type { Ingress } from '../../api/generated/types.ts';
import { checkIngress } from './ingress-nginx-checks.ts';
import type { AdmissionPlugin } from './plugin.ts';

export const ingressNginxWebhook: AdmissionPlugin = {
  // It is a part of that plugin, and is switched off with it.
  name: 'ValidatingAdmissionWebhook',
  resources: ['ingresses.networking.k8s.io'],
  operations: ['CREATE', 'UPDATE'],
  validate(object, attributes) {
    if (hasRule(attributes.server.config.options, 'ingressWebhook')) checkIngress(object as Ingress, attributes);
  },
};
