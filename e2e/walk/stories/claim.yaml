apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
---
apiVersion: v1
kind: Pod
metadata:
  name: db
spec:
  initContainers:
    - name: prepare
      image: busybox:1.36
      command: [sleep, '3']
  containers:
    - name: redis
      image: redis:7
      readinessProbe:
        tcpSocket:
          port: 6379
        initialDelaySeconds: 5
      volumeMounts:
        - name: data
          mountPath: /data
  volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data
