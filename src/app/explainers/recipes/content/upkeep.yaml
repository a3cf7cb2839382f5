- id: remove-node
  question:
    en: How do I reboot or remove a node safely?
    zh-CN: 怎样安全地重启或移除一个节点？
  wordings:
    en: [Move all pods off a node, Delete a node from the cluster, A node is SchedulingDisabled, Take a machine out for maintenance, Shut down a server without an outage]
    zh-CN: [节点下线维护, 从集群中删除节点, 把 Pod 迁移到其他节点, 机器要关机检修]
  answer:
    en: '`kubectl drain` closes the node to new pods, which shows as SchedulingDisabled, and evicts those that it has, so that their controllers replace them elsewhere. After the maintenance, `kubectl uncordon` opens it again, but moves no pod back. To remove it for good, follow the drain with `kubeadm reset` on it and `kubectl delete node`, but first save any data on its disk.'
    zh-CN: '`kubectl drain` 先禁止向节点调度新的 Pod（状态显示为 SchedulingDisabled），再驱逐已有的 Pod，由控制器在别处重建。维护结束后用 `kubectl uncordon` 恢复调度，但 Pod 不会自动迁回。要永久移除节点，先转移它磁盘上的数据，腾空后在它上面执行 `kubeadm reset`，再用 `kubectl delete node` 删除它。'
  setup:
    commands:
      - kubectl create deployment web --image=nginx:1.27 --replicas=2
  commands:
    - run: kubectl drain node-2 --ignore-daemonsets
      prints: drained
    - run: kubectl get pods -o wide
      prints: node-1[^]*node-1
    - kubectl uncordon node-2
  docs: /docs/tasks/administer-cluster/safely-drain-node/
  explainer: drain

- id: upgrade-cluster
  question:
    en: How do I upgrade a cluster?
    zh-CN: 怎样升级集群？
  wordings:
    en: [Upgrade the Kubernetes version with kubeadm, Can I skip a minor version?]
    zh-CN: [升级 k8s 版本, 能不能跨版本升级]
  answer:
    en: Back up etcd, and go one minor version at a time, with the control plane first. Install the new kubeadm from that version’s package repository, and run `kubeadm upgrade apply` on the first control-plane machine and `kubeadm upgrade node` on all others. Then, node by node, drain it, upgrade and restart its kubelet, and uncordon it.
    zh-CN: 先备份 etcd，每次只升一个次要版本，并且先升级控制平面。从新版本的软件源安装 kubeadm，在第一台控制平面机器上执行 `kubeadm upgrade apply`，其余机器上执行 `kubeadm upgrade node`。然后逐个处理节点：先腾空，再升级并重启 kubelet，最后恢复调度。
  simulated: false
  commands:
    - sudo kubeadm upgrade plan
    - sudo kubeadm upgrade apply "$(kubeadm version -o short)"
  docs: /docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
  explainer: cluster-setup

- id: removed-api
  question:
    en: How do I fix “no matches for kind” in an old manifest?
    zh-CN: 旧的清单报错“no matches for kind”，怎么办？
  wordings:
    en: [Which apiVersion should I use?, extensions/v1beta1 fails after an upgrade]
    zh-CN: [apiVersion 应该写什么, 升级后 API 版本被移除]
  answer:
    en: 'The cluster does not serve that `apiVersion`: old beta versions such as `extensions/v1beta1` have been removed. Look up the current one, and check the fields, which may have changed too. If the kind is not listed at all, its CustomResourceDefinition must be installed first.'
    zh-CN: 集群不提供这个 `apiVersion`：`extensions/v1beta1` 等旧的 Beta 版本已被移除。请查明当前的版本，并核对字段，它们可能也变了。如果列表里根本没有这个类型，就要先安装它的 CRD。
  commands:
    - run: kubectl api-resources | grep -wE 'Deployment|Ingress|CronJob'
      prints: apps/v1[^]*networking.k8s.io/v1
    - run: kubectl explain ingress.spec.rules.http.paths.backend
      prints: service
  docs: /docs/reference/using-api/deprecation-guide/
  explainer: api-request

- id: etcd-backup
  question:
    en: How do I back up and restore etcd?
    zh-CN: 怎样备份和恢复 etcd？
  wordings:
    en: [Take an etcd snapshot, Back up the whole cluster]
    zh-CN: [etcd 快照, 集群如何备份与恢复]
  answer:
    en: A snapshot of etcd has every object of the cluster, including Secrets, but none of the data on volumes. Keep it off the machine, together with `/etc/kubernetes/pki`. To restore it, stop the API servers, unpack it into a new data directory with `etcdutl`, and point etcd’s manifest there; every change since the snapshot is then lost, and the two revision flags make the components drop what they had cached.
    zh-CN: etcd 快照包含集群的所有对象（包括 Secret），但不含卷里的数据。请把它连同 `/etc/kubernetes/pki` 一起保存到别的机器上。恢复时先停止 API 服务器，用 `etcdutl` 把快照还原到新的数据目录，再让 etcd 的清单指向这个目录；快照之后的改动都会丢失，命令里与修订版本有关的两个参数会让各组件丢弃旧的缓存。
  simulated: false
  commands:
    - sudo etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save backup.db
    - sudo etcdutl snapshot restore backup.db --data-dir=/var/lib/etcd-restored --bump-revision=1000000000 --mark-compacted
  docs: /docs/tasks/administer-cluster/configure-upgrade-etcd/#backing-up-an-etcd-cluster
  explainer: etcd

- id: app-backup
  question:
    en: How do I back up an application with its volumes, or move it to another cluster?
    zh-CN: 怎样备份应用和卷里的数据，或迁移到另一个集群？
  wordings:
    en: [Back up a namespace with Velero, Back up a persistent volume]
    zh-CN: [用 Velero 备份命名空间, PV 数据备份, 跨集群迁移应用]
  answer:
    en: Manifests in Git bring back the objects, but not the data. Velero saves a namespace’s objects to object storage, with its volumes only if you have set up snapshots or file copies, and restores those that are missing in the same or another cluster. For a database, also keep its own dumps, and practise the restore.
    zh-CN: Git 里的清单能恢复对象，却恢复不了数据。Velero 把命名空间里的对象保存到对象存储，卷里的数据则要配置了快照或文件备份才会保存；之后可以恢复到同一个或另一个集群，已存在的对象会被跳过。数据库还应单独导出备份，并且演练恢复过程。
  simulated: false
  commands:
    - velero --kubecontext CONTEXT backup create shop-1 --include-namespaces=shop --wait
    - velero --kubecontext CONTEXT restore create --from-backup=shop-1
  docs: https://velero.io/docs/main/
  explainer: volumes

- id: renew-certificates
  question:
    en: How do I renew the cluster’s expired certificates?
    zh-CN: 集群证书过期了，怎样续期？
  wordings:
    en: ['x509: certificate has expired or is not yet valid', Check when the kubeadm certificates expire]
    zh-CN: [查看证书的有效期, 更新 k8s 证书]
  answer:
    en: kubeadm’s certificates last one year, and every upgrade renews them. Otherwise renew them on each control-plane machine, and restart its static pods by moving their files out of `/etc/kubernetes/manifests` and, about 20 seconds later, back in, which interrupts its API server. Then copy the new `admin.conf` to your kubeconfig.
    zh-CN: kubeadm 签发的证书有效期为一年，每次升级都会自动续期。没有升级过的集群，要在每台控制平面机器上手动续期，再把 `/etc/kubernetes/manifests` 里的文件移走约 20 秒后放回，以重启静态 Pod，其间这台机器的 API 服务器会中断。最后用新的 `admin.conf` 替换你的 kubeconfig。
  simulated: false
  commands:
    - sudo kubeadm certs check-expiration
    - sudo kubeadm certs renew all
    - sudo cp -i /etc/kubernetes/admin.conf ~/.kube/config
  docs: /docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
  explainer: cluster-setup
