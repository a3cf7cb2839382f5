export default {
  dropped: '{{setting}} 需要 Kubernetes {{release}} 或更高版本。Wheelhouse 的行为与 {{simulated}} 一致，会丢弃这个字段。',
  refused: '{{setting}} 需要 Kubernetes {{release}} 或更高版本。Wheelhouse 的行为与 {{simulated}} 一致，会拒绝这种写法。',
  notServed: '{{value}} 的 {{kind}} 需要 Kubernetes {{release}} 或更高版本。Wheelhouse 的行为与 {{simulated}} 一致，不提供这种资源。',
  podRejected: '{{value}} 需要 Kubernetes {{release}} 或更高版本。Wheelhouse 的行为与 {{simulated}} 一致，kubelet 会拒绝运行这个 Pod。',
  olderDefault:
    '从 Kubernetes {{release}} 起，{{field}} 的默认值是 {{value}}。Wheelhouse 的行为与 {{simulated}} 一致，仍使用原来的默认值。',
};
