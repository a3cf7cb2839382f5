// The simulated internet: the few sites that examples fetch.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { writeHttp } from './http-text.ts';
import type { RawHttpRequest } from '../wire/http.ts';

interface Site {
  readonly name: string;
  readonly address: string;
  readonly title: string;
}

const SITES: readonly Site[] = [
  { name: 'info.cern.ch', address: '188.184.67.127', title: 'http://info.cern.ch - home of the first website' },
  { name: 'example.com', address: '104.20.23.154', title: 'Example Domain' },
];

export function siteNamed(host: string): Site | undefined {
  const name = host.toLowerCase().replace(/\.$/, '');
  return SITES.find((site) => site.name === name);
}

export const siteAt = (address: string): Site | undefined => SITES.find((site) => site.address === address);

/** Returns the response for a site's only page. */
export function pageOf({ title }: Site, asked: RawHttpRequest | undefined, unixUs: number): string {
  const body = `<html><head><title>${title}</title></head>\n<body><h1>${title}</h1>\n<p>This page stands in for the real one: Wheelhouse does not simulate the network outside the cluster.</p>\n</body></html>\n`;
  return asked ? writeHttp({ status: 200, type: 'text/html', body }, asked, '', unixUs) : '';
}

export const NO_INTERNET = `${DOES_NOT_SIMULATE} the network outside the cluster`;

/** Returns a hint that the internet is not simulated if the name looks external, else ''. */
export const externalHostHint = (name: string): string => (name.includes('.') && !/\.(?:local|arpa)\.?$/.test(name) ? NO_INTERNET : '');
