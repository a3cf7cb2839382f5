// Notes on the features of newer Kubernetes releases in a manifest.
export default {
  dropped: '{{setting}} needs Kubernetes {{release}} or later. Wheelhouse behaves as {{simulated}}, which drops this field.',
  refused: '{{setting}} needs Kubernetes {{release}} or later. Wheelhouse behaves as {{simulated}}, which refuses it.',
  notServed: '{{kind}} in {{value}} needs Kubernetes {{release}} or later. Wheelhouse behaves as {{simulated}}, which does not serve it.',
  podRejected: '{{value}} needs Kubernetes {{release}} or later. Wheelhouse behaves as {{simulated}}, whose kubelet rejects the pod.',
  olderDefault:
    'From Kubernetes {{release}} on, {{field}} defaults to {{value}}. Wheelhouse behaves as {{simulated}}, which has the older default.',
};
