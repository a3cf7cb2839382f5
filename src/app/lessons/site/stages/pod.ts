import type { Stage } from '../stage.ts';

export const pod: Stage = {
  need: { en: 'your site in a pod', 'zh-CN': '网站运行在一个 Pod 里' },
  manifest: {
    add: `apiVersion: v1
kind: Pod
metadata:
  name: site
spec:
  containers:
    - name: site
      image: hashicorp/http-echo:1.0
      env:
        - name: ECHO_TEXT
          value: Hello from my site
`,
  },
};
