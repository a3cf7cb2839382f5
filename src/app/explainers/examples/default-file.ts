// The file that a first visit finds in the editor. It is the only example in the first download, so it is written here and not in content/.
import type { Language } from '#app/i18n/index.ts';
import type { FileText } from '#protocol/index.ts';

const COMMENT: Readonly<Record<Language, string>> = {
  en: 'Three identical web servers. Apply the file and watch who does what.',
  'zh-CN': '三个相同的 Web 服务器。应用它，看各组件做什么。',
};

const MANIFEST = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels:
    app: web
spec:
  replicas: 3
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          ports:
            - containerPort: 80
          resources:
            requests:
              cpu: 100m
              memory: 64Mi
`;

export const defaultFile = (language: Language): FileText => ({ name: 'web.yaml', text: `# ${COMMENT[language]}\n${MANIFEST}` });

/** Whether a text is that file's, with its comment in any language. */
export const isDefaultText = (text: string): boolean => text.slice(text.indexOf('\n') + 1) === MANIFEST && text.startsWith('#');
