import { type Stage, isBetween } from '../stage.ts';

export const deployment: Stage = {
  need: { en: 'your site in a Deployment', 'zh-CN': '网站由 Deployment 管理' },
  manifest: {
    remove: ['Pod/site'],
    add: `apiVersion: apps/v1
kind: Deployment
metadata:
  name: site
spec:
  replicas: 2
  selector:
    matchLabels:
      app: site
  template:
    metadata:
      labels:
        app: site
    spec:
      containers:
        - name: site
          image: hashicorp/http-echo:1.0
          env:
            - name: ECHO_TEXT
              value: Hello from my site
`,
  },
  free: [{ object: 'Deployment/site', path: 'spec.replicas', accepts: isBetween(2, 4) }],
};
