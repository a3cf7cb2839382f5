import type { Stage } from '../stage.ts';

export const service: Stage = {
  need: { en: 'a site that visitors reach through a Service', 'zh-CN': '访客能通过 Service 访问网站' },
  manifest: {
    add: `apiVersion: v1
kind: Service
metadata:
  name: site
spec:
  type: NodePort
  selector:
    app: site
  ports:
    - port: 80
      targetPort: 5678
      nodePort: 30080
`,
  },
};
