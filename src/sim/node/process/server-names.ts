// The names of programs that are servers.

/** Well-known server programs. They run in the foreground and listen on their image's ports. */
export const SERVER_PROGRAMS = new Set([
  'nginx',
  'nginx-debug',
  'httpd-foreground',
  'apache2-foreground',
  'redis-server',
  'memcached',
  'postgres',
  'mysqld',
  'mariadbd',
  'mongod',
  'rabbitmq-server',
  'docker-entrypoint.sh',
  'caddy',
  'traefik',
  'agnhost',
  'whoami',
  'pause',
  'coredns',
  'kube-proxy',
  'dra-example-kubeletplugin',
  'prometheus',
  'grafana',
  'podinfo',
]);
