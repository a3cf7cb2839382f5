same: id title about cluster view files setup debrief ability docs
revision: 3
tasks:
  - from: 1
    same: ask hints wanted goal learned
  - from: 2
    same: ask hints wanted goal solution learned
  - from: 3
    same: ask hints wanted goal solution learned
  - from: 4
    same: ask predict hints wanted goal solution learned
  - from: 5
    same: ask wanted solution learned
    hints:
      - when:
          ran:
            command: kubectl delete
            output:
              matches: hello-node-2.* deleted
        text:
          en: kubectl deletes only the mirror pod. The kubelet recreates it for as long as the file is on the node.
          zh-CN: kubectl 删掉的只是镜像 Pod。只要文件还在节点上，kubelet 就会把它重新建出来。
      - text:
          en: The kubelet does what the files in `/etc/kubernetes/manifests` say.
          zh-CN: kubelet 以 `/etc/kubernetes/manifests` 里的文件为准。
      - text:
          en: In the node’s shell, type `$ rm /etc/kubernetes/manifests/hello.yaml`
          zh-CN: 在节点的 shell 里输入 `$ rm /etc/kubernetes/manifests/hello.yaml`
    goal:
      - output:
          of: kubectl get events --field-selector involvedObject.name=hello-node-2,reason=Killing -o name
          matches: .
      - output:
          of: ssh node-2 test -e /etc/kubernetes/manifests/hello.yaml
          exitCode: 1
    nearMisses:
      - actions:
          - run: ssh node-2 mv /etc/kubernetes/manifests/hello.yaml /tmp/hello.yaml
          - run: ssh node-2 mv /tmp/hello.yaml /etc/kubernetes/manifests/hello.yaml
