same: id title cluster view
about:
  en: How a pod gets a ServiceAccount, and when a Role is not enough.
  zh-CN: Pod 如何获得 ServiceAccount，以及 Role 什么时候不够用。
files:
  - name: monitor.yaml
    text: |
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: monitor
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: monitor
      spec:
        serviceAccountName: monitor
        containers:
          - name: shell
            image: busybox:1.36
            command: [sleep, infinity]
tasks:
  - from: 1
    same: learned
    ask:
      en: People are users; programs in pods are ServiceAccounts. Apply `monitor.yaml`, which creates one and a pod that uses it.
      zh-CN: 人是用户，Pod 里的程序则是 ServiceAccount。应用 `monitor.yaml`，它会创建一个 ServiceAccount 和一个使用它的 Pod。
    goal:
      objects:
        kind: pod
        name: monitor
        where:
          status.conditions[type=Ready].status: "True"
    solution:
      apply: monitor.yaml
  - from: 2
    same: solution learned
    ask:
      en: "Find the pod’s credentials: `kubectl exec monitor -- ls /var/run/secrets/kubernetes.io/serviceaccount`"
      zh-CN: 找到这个 Pod 的凭据：`kubectl exec monitor -- ls /var/run/secrets/kubernetes.io/serviceaccount`
    goal:
      ran:
        command: serviceaccount
        output:
          contains: token
  - from: 3
    same: ask goal solution
    learned:
      en: "The account is still refused, because nothing binds the role to it: `kubectl get nodes --as=system:serviceaccount:default:monitor`"
      zh-CN: 这个账号仍然会被拒绝，因为角色还没有绑定给它：`kubectl get nodes --as=system:serviceaccount:default:monitor`
  - from: 5
    same: goal solution
    ask:
      en: Bind the ClusterRole to the account, for the whole cluster.
      zh-CN: 在整个集群范围内，把这个 ClusterRole 绑定给该账号。
    hint:
      en: "`kubectl create clusterrolebinding monitor --clusterrole=node-reader --serviceaccount=default:monitor`"
      zh-CN: "`kubectl create clusterrolebinding monitor --clusterrole=node-reader --serviceaccount=default:monitor`"
    learned:
      en: "The view shows the chain: pod, ServiceAccount, binding, role. A RoleBinding applies only inside one namespace, so it cannot grant access to nodes."
      zh-CN: 视图中可以看到整条链：Pod、ServiceAccount、绑定、角色。RoleBinding 只在一个命名空间内有效，所以无法授予访问节点的权限。
