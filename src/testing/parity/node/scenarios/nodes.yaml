name: kubelet-restarted
hasSecondNode: true
steps:
  - apply: |
      apiVersion: v1
      kind: Pod
      metadata: {name: app}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-2}
        tolerations: [{key: only, operator: Exists}]
        terminationGracePeriodSeconds: 1
        containers:
          - name: app
            image: nginx:1.27
            readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 2}
            livenessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 2}
          - {name: side, image: busybox:1.36, command: [sleep, "1000"]}
  - until: {pod: app, "status.conditions[type=Ready].status": "True"}
  - sleep: 3
  - ssh: node-2 systemctl restart kubelet
  - sleep: 15
  - kubectl: get pod app
---
name: kubelet-stopped-for-a-minute
hasSecondNode: true
steps:
  - apply: |
      apiVersion: v1
      kind: Pod
      metadata: {name: app}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-2}
        tolerations: [{key: only, operator: Exists}]
        terminationGracePeriodSeconds: 1
        containers: [{name: app, image: busybox:1.36, command: [sleep, "1000"]}]
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      spec:
        selector: {matchLabels: {app: agent}}
        template:
          metadata: {labels: {app: agent}}
          spec:
            nodeSelector: {kubernetes.io/hostname: node-2}
            tolerations: [{key: only, operator: Exists}]
            terminationGracePeriodSeconds: 1
            containers: [{name: app, image: busybox:1.36, command: [sleep, "1000"]}]
  - until: {pod: app, "status.conditions[type=Ready].status": "True"}
  - sleep: 3
  - ssh: node-2 systemctl stop kubelet
  - sleep: 3
  - kubectl: get pods
  - kubectl: logs app
  - kubectl: exec app -- true
  - sleep: 62
  - kubectl: get nodes node-2
  - kubectl: get pods
  - kubectl: get daemonset agent
  - ssh: node-2 systemctl start kubelet
  - sleep: 15
  - kubectl: get nodes node-2
  - kubectl: get pods
  - kubectl: get daemonset agent
---
name: deleted-while-kubelet-is-stopped
hasSecondNode: true
steps:
  - apply: |
      apiVersion: v1
      kind: Pod
      metadata: {name: app}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-2}
        tolerations: [{key: only, operator: Exists}]
        terminationGracePeriodSeconds: 1
        containers: [{name: app, image: busybox:1.36, command: [sleep, "1000"]}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: forced}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-2}
        tolerations: [{key: only, operator: Exists}]
        terminationGracePeriodSeconds: 1
        containers: [{name: app, image: busybox:1.36, command: [sleep, "1000"]}]
      ---
      # Without it the new kubelet would not know the certificates in the volume of a pod that ends, and complain of that.
      apiVersion: v1
      kind: Pod
      metadata: {name: stays}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-2}
        tolerations: [{key: only, operator: Exists}]
        terminationGracePeriodSeconds: 1
        containers: [{name: app, image: busybox:1.36, command: [sleep, "1000"]}]
  - until: {pod: app, "status.conditions[type=Ready].status": "True"}
  - until: {pod: forced, "status.conditions[type=Ready].status": "True"}
  - until: {pod: stays, "status.conditions[type=Ready].status": "True"}
  - sleep: 3
  - ssh: node-2 systemctl stop kubelet
  - sleep: 1
  - kubectl: delete pod app --timeout=5s
  - kubectl: delete pod forced --force
  - kubectl: get pods
  - sleep: 3
  - ssh: node-2 systemctl start kubelet
  - sleep: 12
  - kubectl: get pods
---
name: ended-while-kubelet-is-stopped
hasSecondNode: true
steps:
  - apply: |
      apiVersion: v1
      kind: Pod
      metadata: {name: again}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-2}
        tolerations: [{key: only, operator: Exists}]
        terminationGracePeriodSeconds: 1
        containers: [{name: app, image: busybox:1.36, command: [sh, -c, "echo hello; sleep 15; exit 3"]}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: once}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-2}
        tolerations: [{key: only, operator: Exists}]
        terminationGracePeriodSeconds: 1
        restartPolicy: Never
        containers: [{name: app, image: busybox:1.36, command: [sh, -c, "echo hello; sleep 15; exit 3"]}]
  - until: {pod: again, "status.conditions[type=Ready].status": "True"}
  - until: {pod: once, "status.conditions[type=Ready].status": "True"}
  - sleep: 2
  - ssh: node-2 systemctl stop kubelet
  - sleep: 20
  - kubectl: get pods
  - ssh: node-2 systemctl start kubelet
  - sleep: 10
  - kubectl: get pods
  - kubectl: logs once
  - kubectl: logs again --previous
---
name: created-while-kubelet-is-stopped
hasSecondNode: true
steps:
  - ssh: node-2 systemctl stop kubelet
  - sleep: 1
  - apply: |
      apiVersion: v1
      kind: Pod
      metadata: {name: app}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-2}
        tolerations: [{key: only, operator: Exists}]
        terminationGracePeriodSeconds: 1
        containers: [{name: app, image: busybox:1.36, command: [sleep, "1000"]}]
  - sleep: 5
  - kubectl: get pod app
  - ssh: node-2 systemctl start kubelet
  - until: {pod: app, "status.conditions[type=Ready].status": "True"}
---
name: containerd-restarted
hasSecondNode: true
steps:
  - apply: |
      apiVersion: v1
      kind: Pod
      metadata: {name: app}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-2}
        tolerations: [{key: only, operator: Exists}]
        terminationGracePeriodSeconds: 1
        containers: [{name: app, image: busybox:1.36, command: [sleep, "1000"]}]
  - until: {pod: app, "status.conditions[type=Ready].status": "True"}
  - sleep: 3
  - ssh: node-2 systemctl restart containerd
  - sleep: 15
  - kubectl: get pod app
---
name: containerd-stopped
hasSecondNode: true
steps:
  - apply: |
      apiVersion: v1
      kind: Pod
      metadata: {name: app}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-2}
        tolerations: [{key: only, operator: Exists}]
        terminationGracePeriodSeconds: 1
        containers: [{name: app, image: busybox:1.36, command: [sleep, "1000"]}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: ends}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-2}
        tolerations: [{key: only, operator: Exists}]
        terminationGracePeriodSeconds: 1
        restartPolicy: Never
        containers: [{name: app, image: busybox:1.36, command: [sh, -c, "sleep 15; exit 3"]}]
  - until: {pod: app, "status.conditions[type=Ready].status": "True"}
  - until: {pod: ends, "status.conditions[type=Ready].status": "True"}
  - sleep: 3
  - ssh: node-2 systemctl stop containerd
  - sleep: 3
  - kubectl: exec app -- true
  - sleep: 57
  - kubectl: get node node-2
  - kubectl: get pods
  - ssh: node-2 systemctl start containerd
  - sleep: 20
  - kubectl: get node node-2
  - kubectl: get pods
---
name: power-cut
hasSecondNode: true
steps:
  - apply: |
      apiVersion: v1
      kind: Pod
      metadata: {name: app}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-2}
        tolerations: [{key: only, operator: Exists}]
        terminationGracePeriodSeconds: 1
        containers: [{name: app, image: busybox:1.36, command: [sleep, "1000"]}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: once}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-2}
        tolerations: [{key: only, operator: Exists}]
        terminationGracePeriodSeconds: 1
        restartPolicy: Never
        containers: [{name: app, image: busybox:1.36, command: [sleep, "1000"]}]
  - until: {pod: app, "status.conditions[type=Ready].status": "True"}
  - until: {pod: once, "status.conditions[type=Ready].status": "True"}
  - sleep: 3
  - power: node-2 off
  - sleep: 5
  - kubectl: get pods
  - power: node-2 on
  - sleep: 25
  - kubectl: get pods
  - kubectl: get node node-2
---
name: power-cut-for-a-minute
hasSecondNode: true
steps:
  - apply: |
      apiVersion: v1
      kind: Pod
      metadata: {name: app}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-2}
        tolerations: [{key: only, operator: Exists}]
        terminationGracePeriodSeconds: 1
        containers: [{name: app, image: busybox:1.36, command: [sleep, "1000"]}]
  - until: {pod: app, "status.conditions[type=Ready].status": "True"}
  - sleep: 3
  - power: node-2 off
  - sleep: 65
  - kubectl: get pods
  - kubectl: get node node-2
  - power: node-2 on
  - sleep: 25
  - kubectl: get pods
  - kubectl: get node node-2
---
name: static-pod
hasSecondNode: true
steps:
  - ssh: |
      node-2 'cat > /etc/kubernetes/manifests/web.yaml <<END
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: static-pod}
      spec: {terminationGracePeriodSeconds: 1, containers: [{name: app, image: busybox:1.36, command: [sh, -c, sleep 1000]}]}
      END'
  - until: {pod: web-node-2, "status.conditions[type=Ready].status": "True"}
  - sleep: 2
  - kubectl: get pods
  - kubectl: delete pod web-node-2
  - until: {pod: web-node-2, "status.conditions[type=Ready].status": "True"}
  - sleep: 2
  - kubectl: get pods
  - kubectl: drain node-2 --dry-run=client
  - kubectl: exec web-node-2 -- hostname
  - ssh: node-2 rm /etc/kubernetes/manifests/web.yaml
  - until: {pod: web-node-2}
  - sleep: 1
  - kubectl: get pods
---
name: containerd-stopped-for-minutes
hasSecondNode: true
steps:
  - ssh: node-2 systemctl stop containerd
  - sleep: 215
  - kubectl: get node node-2
  - ssh: node-2 systemctl start containerd
  - sleep: 20
  - kubectl: get node node-2
