apiVersion: v1
kind: Pod
metadata:
  name: shop
spec:
  initContainers:
    - name: prepare
      image: busybox:1.36
      command: [sleep, '3']
    - name: logs
      image: busybox:1.36
      restartPolicy: Always
      command: [sleep, infinity]
  containers:
    - name: nginx
      image: nginx:1.27
