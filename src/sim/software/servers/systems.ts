// Distributions and the components of a cluster.
import { fileFromStart } from '../../linux/files.ts';
import type { ImageSoftware } from '../../node/process/image-software.ts';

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
const BUSYBOX_FILES = [
  fileFromStart('etc/passwd', BUSYBOX_USERS),
  ...['group', 'localtime', 'nsswitch.conf', 'shadow'].map((name) => fileFromStart(`etc/${name}`, undefined)),
];

export const SYSTEMS: Readonly<Record<string, ImageSoftware>> = {
  busybox: { files: () => BUSYBOX_FILES, layout: 'busybox', prompt: '/ # ' },
  alpine: { layout: 'public', prompt: '/ # ' },
  debian: { layout: 'public' },
  pause: { title: '/pause' },
  coredns: { entrypoint: '/coredns' },
  'kube-proxy': { entrypoint: '/usr/local/bin/kube-proxy' },
  prometheus: { mountedOver: ['/etc/prometheus/prometheus.yml'] },
};
