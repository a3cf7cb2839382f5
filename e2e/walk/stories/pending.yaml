apiVersion: v1
kind: Pod
metadata:
  name: large
spec:
  containers:
    - name: nginx
      image: nginx:1.27
      resources:
        requests:
          cpu: 64
