// The few files in public images that users read and change: web server content and the configuration that points to it.
import { fileFromStart } from '../../linux/files.ts';
import { NO_FILES } from '../../wire/files.ts';
import type { FileEvent, Mount } from '../../wire/files.ts';
import type { ContainerConfig } from '../../wire/cri.ts';

export const NGINX_INDEX = `<html>
<head><title>Welcome to nginx!</title></head>
<body>
<h1>Welcome to nginx!</h1>
<p>The web server of this simulated container is running.</p>
</body>
</html>
`;
const NGINX_SERVER = `server {
    listen 80;
    server_name localhost;

    location / {
        root /usr/share/nginx/html;
        index index.html;
    }
}
`;
export const HTTPD_INDEX = '<html><body><h1>It works!</h1></body></html>\n';

const nginxMain = (main: string, http: string): string => `# The servers are configured in conf.d.
worker_processes auto;
error_log /var/log/nginx/error.log notice;
${main}

events {
}

http {
${http}    include /etc/nginx/mime.types;
    default_type application/octet-stream;
    log_format main '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent '
                    '"$http_referer" "$http_user_agent" "$http_x_forwarded_for"';
    access_log /var/log/nginx/access.log main;
    include /etc/nginx/conf.d/*.conf;
}
`;

const nginxFiles = (main: string, server: string): readonly FileEvent[] => [
  fileFromStart('etc/nginx/nginx.conf', main),
  fileFromStart('usr/share/nginx/html/index.html', NGINX_INDEX),
  fileFromStart('etc/nginx/conf.d/default.conf', server),
];
const NGINX = nginxFiles(nginxMain('user nginx;\npid /var/run/nginx.pid;', ''), NGINX_SERVER);
const TEMPORARY_PATHS = ['proxy', 'client_body', 'fastcgi', 'uwsgi', 'scgi']
  .map((use) => `    ${use}_temp_path /tmp/${use.replace('_body', '')}_temp;\n`)
  .join('');
const UNPRIVILEGED_NGINX = nginxFiles(nginxMain('pid /tmp/nginx.pid;', TEMPORARY_PATHS), NGINX_SERVER.replace('80', '8080'));
const NGINX_PID_FILES = ['var/run/nginx.pid', 'run/nginx.pid'].map((path) => fileFromStart(path, '1\n'));

export function isStockNginxFile(text: string | undefined): boolean {
  return [...NGINX, ...UNPRIVILEGED_NGINX].some(({ content }) => content === text);
}

/** Whether a container runs the unmodified nginx image, in which case only a failure to bind its port can stop it from starting. */
export function hasStockNginxSetup(config: ContainerConfig): boolean {
  const { image, imageFiles, command, args, mounts, user, readOnlyRoot, capabilities } = config;
  const isUnrestricted = user.uid === 0 && !readOnlyRoot && capabilities === undefined;
  const hasNoVolumes = mounts.every(({ containerPath }) => containerPath.startsWith('/var/run/secrets/'));
  return isUnrestricted && hasNoVolumes && !imageFiles && command.length + args.length === 0 && filesOfImage(image) === NGINX;
}

/** Returns a container's initial files. For a stock nginx they include the PID file, so that startup can skip writing it. */
export function filesOfContainer(config: ContainerConfig): readonly FileEvent[] {
  return hasStockNginxSetup(config) ? [...NGINX, ...NGINX_PID_FILES] : filesOfImage(config.baseImage ?? config.image);
}

const HTTPD = [fileFromStart('usr/local/apache2/htdocs/index.html', HTTPD_INDEX)];

/** The server of the first app in the official tutorials. */
const BOOTCAMP_SERVER = `const http = require('http');
const os = require('os');

http
  .createServer((request, response) => {
    response.writeHead(200, { 'Content-Type': 'text/plain' });
    response.end(\`Hello Kubernetes bootcamp! | Running on: \${os.hostname()} | v=1\\n\`);
  })
  .listen(8080, () => console.log('Kubernetes Bootcamp App Started At:', new Date().toISOString(), '| Running On: ', os.hostname(), '\\n'));
`;
const BOOTCAMP = [fileFromStart('server.js', BOOTCAMP_SERVER)];

const BUSYBOX_USERS = `root:x:0:0:root:/root:/bin/sh
daemon:x:1:1:daemon:/usr/sbin:/bin/false
bin:x:2:2:bin:/bin:/bin/false
sys:x:3:3:sys:/dev:/bin/false
sync:x:4:100:sync:/bin:/bin/sync
mail:x:8:8:mail:/var/spool/mail:/bin/false
www-data:x:33:33:www-data:/var/www:/bin/false
operator:x:37:37:Operator:/var:/bin/false
nobody:x:65534:65534:nobody:/home:/bin/false
`;
const BUSYBOX = [
  fileFromStart('etc/passwd', BUSYBOX_USERS),
  ...['group', 'localtime', 'nsswitch.conf', 'shadow'].map((name) => fileFromStart(`etc/${name}`, undefined)),
];

/** Recognizes images with a well-known filesystem layout, in which a path can be known not to exist. */
export function knownImage(image: string): Pick<Mount, 'image'> | undefined {
  const [, name] = /(?:^|\/)(busybox|alpine|debian|ubuntu|nginx|httpd|redis)(?::[^/]*|@[^/]*)?$/.exec(image) ?? [];
  return name === undefined ? undefined : { image: name === 'busybox' ? 'busybox' : 'public' };
}

/** Returns the files of an OCI artifact mounted as a volume. The Kubernetes docs use one. */
export function filesOfArtifact(reference: string): readonly FileEvent[] {
  return reference.startsWith('quay.io/crio/artifact') ? [fileFromStart('dir/file', '1\n'), fileFromStart('file', '2\n')] : NO_FILES;
}

const FILES: Readonly<Record<string, readonly FileEvent[]>> = {
  nginx: NGINX,
  'nginx-unprivileged': UNPRIVILEGED_NGINX,
  httpd: HTTPD,
  busybox: BUSYBOX,
  'kubernetes-bootcamp': BOOTCAMP,
};

/** @param image as the pod names it */
export function filesOfImage(image: string): readonly FileEvent[] {
  const [, program] = /(?:^|\/)(nginx(?:-unprivileged)?|httpd|busybox|kubernetes-bootcamp)(?::[^/]*|@[^/]*)?$/.exec(image) ?? [];
  return (program !== undefined && FILES[program]) || NO_FILES;
}
