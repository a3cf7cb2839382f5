// Apache and other general web servers.
import { fileFromStart } from '../../linux/files.ts';
import { dateParts } from '../../net/http-text.ts';
import type { BindError, ImageSoftware, ServerFile } from '../../node/process/image-software.ts';
import { HTML } from '../../node/process/server-responses.ts';

export const APACHE_BIND_ERROR: BindError = {
  text: ({ address, port, errno, reason }) =>
    `(${errno})${reason}: AH00072: make_sock: could not bind to address ${address}:${port}\nno listening sockets available, shutting down`,
};

export const NODE_BIND_ERROR: BindError = {
  text: ({ port, errno, reason }) => `Error: listen ${errno === 13 ? 'EACCES' : 'EADDRINUSE'}: ${reason.toLowerCase()} :::${port}`,
};

const pidFileError: ServerFile['text'] = (path, reason, errno) =>
  `[core:error] [pid 1:tid 1] (${errno})${reason}: AH00099: could not create ${path}\n[core:error] [pid 1:tid 1] AH00100: httpd: could not log pid to file ${path}`;

const HTTPD_INDEX = '<html><body><h1>It works!</h1></body></html>\n';
const HTTPD_FILES = [fileFromStart('usr/local/apache2/htdocs/index.html', HTTPD_INDEX)];

export const WEB_SERVERS: Readonly<Record<string, ImageSoftware>> = {
  httpd: {
    files: () => HTTPD_FILES,
    mountedOver: ['/usr/local/apache2/conf/httpd.conf', '/usr/local/apache2/htdocs/index.html'],
    layout: 'public',
    title: 'httpd -DFOREGROUND',
    bindError: APACHE_BIND_ERROR,
    writes: [{ path: '/usr/local/apache2/logs/httpd.pid', isOpen: false, content: '1\n', text: pidFileError }],
    readyLines({ unixUs }) {
      const { day, month, year, time } = dateParts(unixUs);
      return [`[${month} ${day} ${time} ${year}] [core:notice] [pid 1:tid 1] AH00094: Command line: 'httpd -D FOREGROUND'`];
    },
    page: () => ({ type: HTML, body: HTTPD_INDEX }),
    listingTitle: 'Index of',
  },
  'php-apache': {
    bindError: APACHE_BIND_ERROR,
    writes: [{ path: '/var/run/apache2/apache2.pid', isOpen: true, content: '1\n', text: pidFileError }],
  },
  tomcat: { bindError: { text: ({ reason }) => `java.net.BindException: ${reason}` } },
  python: { listingTitle: 'Directory listing for', redirectStatus: 301 },
};
