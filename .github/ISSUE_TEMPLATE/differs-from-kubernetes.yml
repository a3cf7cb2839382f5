name: Differs from real Kubernetes / 与真实的 Kubernetes 不一致
description: The same file or command gives another result on a real cluster. / 同样的文件或命令，在真实集群上结果不同。
labels: [parity]
body:
  - type: markdown
    attributes:
      value: |
        `docs/parity.md` lists the deliberate differences. Remove passwords and private addresses from what you paste.

        有意保留的差异列在 `docs/parity.md` 中。粘贴之前，请去掉密码和内网地址。
  - type: textarea
    id: input
    attributes:
      label: Files and commands / 文件和命令
      description: The smallest case that you can find, or a link from Share. / 请给出尽量小的例子，或用“分享”生成的链接。
    validations:
      required: true
  - type: textarea
    id: real
    attributes:
      label: Result on the real cluster / 真实集群上的结果
      render: text
    validations:
      required: true
  - type: textarea
    id: simulated
    attributes:
      label: Result in Wheelhouse / Wheelhouse 中的结果
      render: text
    validations:
      required: true
  - type: input
    id: cluster
    attributes:
      label: The real cluster / 真实集群
      description: Its kind, and the server's version from `kubectl version`. / 集群类型，以及 `kubectl version` 显示的服务端版本。
      placeholder: kind, v1.36.0
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version of Wheelhouse / Wheelhouse 的版本
