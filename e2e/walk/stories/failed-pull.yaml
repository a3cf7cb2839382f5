apiVersion: v1
kind: Pod
metadata:
  name: typo
spec:
  containers:
    - name: nginx
      image: ngnix:1.27
