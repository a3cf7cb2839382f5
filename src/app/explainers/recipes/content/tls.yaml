- id: ingress-tls
  question:
    en: How do I serve my application over HTTPS?
    zh-CN: 怎样给应用配置 HTTPS？
  wordings:
    en: [Add a TLS or SSL certificate to an Ingress, Create a TLS Secret, The Ingress shows a fake certificate, Get the padlock in the browser]
    zh-CN: [Ingress 配置 SSL 证书, 创建 TLS 类型的 Secret, 使用自签名证书, 让应用支持 HTTPS]
  answer:
    en: Store the certificate and its key in a TLS Secret in the Ingress’s namespace, and name it in the Ingress’s `tls` section. The controller then decrypts the traffic, and your pods still speak HTTP. If the Secret is missing or the host does not match, most controllers show a default certificate, and browsers warn about that as about the self-signed one below.
    zh-CN: 把证书和私钥存进 Ingress 所在命名空间的 TLS Secret，再在 Ingress 的 `tls` 部分引用它。之后由控制器负责解密，你的 Pod 仍然使用 HTTP。Secret 不存在或域名不匹配时，多数控制器会改用默认证书；该证书和下面生成的自签名证书，都会引起浏览器警告。
  simulated: false
  commands:
    - openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=shop.example.com -addext subjectAltName=DNS:shop.example.com
    - kubectl --context CONTEXT create secret tls shop-tls --cert=tls.crt --key=tls.key
    - kubectl --context CONTEXT create ingress shop --class=traefik --rule='shop.example.com/*=web:80,tls=shop-tls'
  docs: /docs/concepts/services-networking/ingress/#tls
  explainer: ingress

- id: cert-manager
  question:
    en: How do I get and renew a Let’s Encrypt certificate automatically?
    zh-CN: 怎样自动申请和续期 Let’s Encrypt 证书？
  wordings:
    en: [Use cert-manager, A Certificate is not ready]
    zh-CN: [cert-manager 怎么用, 免费的 HTTPS 证书]
  answer:
    en: 'Install cert-manager, create a ClusterIssuer for Let’s Encrypt, and name it in an annotation of an Ingress that has a `tls` section. cert-manager fills that Secret and renews it in time. If the Certificate stays not ready, read its Challenge: the HTTP check needs the name to reach your controller on port 80 from the internet.'
    zh-CN: 安装 cert-manager，为 Let’s Encrypt 创建一个 ClusterIssuer，再在带有 `tls` 部分的 Ingress 上用注解引用它。cert-manager 会把证书写入那个 Secret，并按时续期。Certificate 一直未就绪时请查看它的 Challenge：HTTP 验证要求能从公网通过该域名的 80 端口访问你的控制器。
  simulated: false
  commands:
    - kubectl --context CONTEXT annotate ingress shop cert-manager.io/cluster-issuer=letsencrypt
    - kubectl --context CONTEXT get certificates
    - kubectl --context CONTEXT describe challenges
  docs: https://cert-manager.io/docs/usage/ingress/
  explainer: ingress

- id: trust-ca
  question:
    en: How do I make a pod trust my own certificate authority?
    zh-CN: 怎样让 Pod 信任自建 CA 的证书？
  wordings:
    en: ['x509: certificate signed by unknown authority in a container', Add a root certificate to a pod]
    zh-CN: [容器里提示证书不受信任, 给容器添加根证书]
  answer:
    en: A container trusts only the authorities in its image, and not those of the node. Mount your CA’s certificate from a ConfigMap, and point the program at it. Go and OpenSSL read `SSL_CERT_FILE` in place of the image’s bundle file, but still trust the authorities in `/etc/ssl/certs` unless you also set `SSL_CERT_DIR`; Node.js reads `NODE_EXTRA_CA_CERTS`, and Java needs a trust store.
    zh-CN: 容器只信任镜像里自带的 CA，与节点信任哪些无关。把你的 CA 证书放进 ConfigMap 并挂载，再告诉程序它的位置。Go 和 OpenSSL 会用 `SSL_CERT_FILE` 取代镜像自带的证书包文件，但只要不同时设置 `SSL_CERT_DIR`，`/etc/ssl/certs` 里的 CA 仍然受信任；Node.js 读取 `NODE_EXTRA_CA_CERTS`，Java 则需要信任库。
  simulated: false
  files:
    trust.yaml: |
      spec:
        template:
          spec:
            containers:
              - name: app
                env:
                  - {name: SSL_CERT_FILE, value: /etc/own-ca/ca.crt}
                volumeMounts:
                  - {name: own-ca, mountPath: /etc/own-ca}
            volumes:
              - name: own-ca
                configMap: {name: own-ca}
  commands:
    - kubectl --context CONTEXT create configmap own-ca --from-file=ca.crt
    - kubectl --context CONTEXT patch deployment app --patch-file=trust.yaml
  docs: /docs/tasks/tls/managing-tls-in-a-cluster/
  explainer: configuration
