// The Linux distribution of a base image.
import type { BaseImage } from './base-images.ts';

const UBUNTU: Readonly<Record<string, string>> = { xenial: '16.04', bionic: '18.04', focal: '20.04', jammy: '22.04', noble: '24.04' };
const DEBIAN: Readonly<Record<string, string>> = { 9: 'stretch', 10: 'buster', 11: 'bullseye', 12: 'bookworm', 13: 'trixie' };
const RED_HAT_NAMES: Readonly<Record<string, string>> = {
  centos: 'CentOS Linux',
  fedora: 'Fedora Linux',
  rockylinux: 'Rocky Linux',
  almalinux: 'AlmaLinux',
  amazonlinux: 'Amazon Linux',
  amazoncorretto: 'Amazon Linux',
};

/** Returns the distribution's id, name and version, as far as the image's name tells them. */
export function releaseOf({ name, tag, family }: BaseImage): readonly [id: string, name: string, version: string] | undefined {
  const own = /^\d+(?:\.\d+)?/.exec(tag)?.[0];
  if (family === 'alpine') return ['alpine', 'Alpine Linux', (name === 'alpine' ? own : /alpine(3\.\d+)/.exec(tag)?.[1]) ?? '3.22'];
  if (family === 'redhat') {
    const title = RED_HAT_NAMES[name];
    return title === undefined ? ['ol', 'Oracle Linux Server', '9'] : [name, title, (name === 'amazoncorretto' ? '2023' : own) ?? ''];
  }
  if (family !== 'debian') return undefined;
  const ubuntu = Object.entries(UBUNTU).find(([codename]) => tag.includes(codename))?.[1];
  if (name === 'ubuntu') return ['ubuntu', 'Ubuntu', ubuntu ?? own ?? '24.04'];
  if (/^(?:eclipse-temurin|maven|gradle|tomcat|mongo|mariadb|rabbitmq)$/.test(name)) return ['ubuntu', 'Ubuntu', ubuntu ?? '24.04'];
  const debian = Object.entries(DEBIAN).find(([, codename]) => tag.includes(codename))?.[0];
  const version = debian ?? (name === 'debian' ? (own?.split('.')[0] ?? '13') : '12');
  return ['debian', 'Debian GNU/Linux', `${version} (${DEBIAN[version] ?? 'unknown'})`];
}
