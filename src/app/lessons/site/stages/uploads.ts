import { SITE_CONTAINER, type Stage } from '../stage.ts';
import { isProbeOfSite } from './release.ts';

const SIZE = /^\d{1,3}[MG]i?$/;

export const uploads: Stage = {
  need: { en: 'a site that keeps its uploads', 'zh-CN': '网站能保存上传的文件' },
  manifest: {
    add: `apiVersion: apps/v1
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
              mountPath: /uploads
      volumes:
        - name: uploads
          persistentVolumeClaim: {claimName: uploads}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: uploads
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
`,
  },
  free: [
    {
      object: 'PersistentVolumeClaim/uploads',
      path: 'spec.resources.requests.storage',
      accepts: (value) => typeof value === 'string' && SIZE.test(value) && !value.startsWith('0'),
    },
    { object: 'Deployment/site', path: `${SITE_CONTAINER}.livenessProbe`, accepts: isProbeOfSite },
  ],
};
