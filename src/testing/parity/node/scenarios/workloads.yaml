name: job-of-three
steps:
  - apply: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: job}
      spec:
        completions: 2
        completionMode: Indexed
        backoffLimit: 2
        template:
          spec:
            restartPolicy: Never
            containers: [{name: app, image: busybox:1.36, command: [sh, -c, "echo $JOB_COMPLETION_INDEX; sleep 5"]}]
  - kubectl: wait --for=condition=complete job/job --timeout=60s
  - kubectl: logs job/job
  - kubectl: get job job
---
name: rollout-on-node
steps:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            terminationGracePeriodSeconds: 1
            containers: [{name: app, image: busybox:1.36, command: [sleep, "1000"]}]
  - kubectl: wait --for=condition=Available deployment/web --timeout=60s
  - sleep: 1
  - kubectl: set image deployment/web app=nginx:1.27
  - sleep: 14
  - kubectl: get deployment web
---
name: job-on-failure
steps:
  - apply: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: job}
      spec:
        backoffLimit: 1
        template:
          spec:
            restartPolicy: OnFailure
            terminationGracePeriodSeconds: 1
            containers: [{name: app, image: busybox:1.36, command: [sh, -c, "sleep 4; exit 1"]}]
  - kubectl: wait --for=condition=failed job/job --timeout=90s
  - sleep: 3
  - kubectl: get job job
  - kubectl: get pods
---
name: job-with-sidecar
steps:
  - apply: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: job}
      spec:
        template:
          spec:
            restartPolicy: Never
            terminationGracePeriodSeconds: 2
            initContainers: [{name: side, image: busybox:1.36, restartPolicy: Always, command: [sleep, "1000"]}]
            containers: [{name: app, image: busybox:1.36, command: [sh, -c, "sleep 6"]}]
  - kubectl: wait --for=condition=complete job/job --timeout=60s
  - sleep: 1
  - kubectl: get pods
---
name: statefulset-in-order
steps:
  - apply: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        serviceName: db
        replicas: 2
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            terminationGracePeriodSeconds: 1
            containers: [{name: app, image: busybox:1.36, command: [sleep, "1000"]}]
  - until: {pod: db-1, "status.conditions[type=Ready].status": "True"}
  - sleep: 1
  - kubectl: delete pod db-0
  - until: {pod: db-0, "status.conditions[type=Ready].status": "True"}
  - sleep: 1
  - kubectl: get pods
  - kubectl: scale statefulset db --replicas=0
  - until: {pod: db-0}
  - kubectl: get statefulset db
---
name: pod-of-deployment-deleted
steps:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            terminationGracePeriodSeconds: 1
            containers: [{name: app, image: busybox:1.36, command: [sleep, "1000"]}]
  - kubectl: wait --for=condition=Available deployment/web --timeout=60s
  - sleep: 1
  - kubectl: delete pod -l app=web --wait=false
  - sleep: 8
  - kubectl: get pods
---
name: rollout-with-wrong-image
steps:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            terminationGracePeriodSeconds: 1
            containers: [{name: app, image: busybox:1.36, command: [sleep, "1000"]}]
  - kubectl: wait --for=condition=Available deployment/web --timeout=60s
  - sleep: 1
  - kubectl: set image deployment/web app=busybox:none
  - sleep: 8
  - kubectl: get deployment web
  - kubectl: rollout undo deployment/web
  - sleep: 6
  - kubectl: get pods
