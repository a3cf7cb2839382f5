import type { Sample } from './sample.ts';

export const threeTiers: Sample = {
  id: 'threeTiers',
  fileName: 'three-tiers.yaml',
  comments: {
    en: [
      'The name and the port of the Service api.',
      'Misspell this host and apply again: the map in Apps shows the broken call.',
      'The same key that MySQL reads for this user.',
    ],
    'zh-CN': [
      'Service api 的名字和端口。',
      '把这个主机名写错再应用，调用图上就会标出断开的调用。',
      '与 MySQL 为这个用户读取的是同一个键。',
    ],
  },
  manifest: `apiVersion: v1
kind: Secret
metadata:
  name: db
stringData:
  root-password: only-for-admins
  shop-password: only-for-the-shop
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mysql
spec:
  selector:
    matchLabels: {app: mysql}
  template:
    metadata:
      labels: {app: mysql}
    spec:
      containers:
        - name: mysql
          image: mysql:8.4
          env:
            - name: MYSQL_DATABASE
              value: shop
            - name: MYSQL_USER
              value: shop
            - name: MYSQL_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: db
                  key: shop-password
            - name: MYSQL_ROOT_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: db
                  key: root-password
---
apiVersion: v1
kind: Service
metadata:
  name: mysql
spec:
  selector: {app: mysql}
  ports:
    - port: 3306
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
spec:
  replicas: 2
  selector:
    matchLabels: {app: api}
  template:
    metadata:
      labels: {app: api}
      annotations: {wheelhouse.dev/behavior: port=3000}
    spec:
      containers:
        - name: api
          image: student/shop-api:v1
          ports:
            - containerPort: 3000
          env:
            #2
            - name: DB_HOST
              value: mysql
            - name: DB_PORT
              value: "3306"
            - name: DB_NAME
              value: shop
            - name: DB_USER
              value: shop
            #3
            - name: DB_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: db
                  key: shop-password
---
apiVersion: v1
kind: Service
metadata:
  name: api
spec:
  selector: {app: api}
  ports:
    - port: 8080
      targetPort: 3000
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: front
spec:
  replicas: 2
  selector:
    matchLabels: {app: front}
  template:
    metadata:
      labels: {app: front}
      annotations: {wheelhouse.dev/behavior: port=80}
    spec:
      containers:
        - name: front
          image: student/shop-front:v1
          ports:
            - containerPort: 80
          env:
            #1
            - name: API_URL
              value: http://api:8080
---
apiVersion: v1
kind: Service
metadata:
  name: front
spec:
  type: NodePort
  selector: {app: front}
  ports:
    - port: 80
`,
};
