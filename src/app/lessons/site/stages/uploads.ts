import type { Stage } from '../stage.ts';

export const uploads: Stage = {
  need: { en: 'a site that keeps its uploads', 'zh-CN': '网站能保存上传的文件' },
  manifest: {
    add: `apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: uploads
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: uploads
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: uploads
  template:
    metadata:
      labels:
        app: uploads
    spec:
      containers:
        - name: uploads
          image: nginx:1.27
          volumeMounts:
            - name: uploads
              mountPath: /usr/share/nginx/html
      volumes:
        - name: uploads
          persistentVolumeClaim:
            claimName: uploads
`,
  },
};
