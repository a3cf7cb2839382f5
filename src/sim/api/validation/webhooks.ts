// Validates a webhook's URL, service reference and CA bundle (models apiserver/pkg/util/webhook/validation.go).
import { decodeBytes, latin1Text } from '../../../base/base64.ts';
import type { Errors, Path } from './field.ts';
import { dns1123Subdomain, portNumber } from './names.ts';
import { splitUrl } from './url.ts';

const form = '; desired format: https://host[/path]';

export function validateWebhookUrl(text: string, path: Path, errors: Errors): void {
  const url = splitUrl(text);
  if (typeof url === 'string') {
    errors.required(path, `url must be a valid URL: ${url}${form}`);
    return;
  }
  if (url.scheme !== 'https') errors.invalid(path, url.scheme, `'https' is the only allowed URL scheme${form}`);
  if (url.host === '') errors.invalid(path, '', `host must be specified${form}`);
  if (url.user !== undefined) errors.invalid(path, url.user, 'user information is not permitted in the URL');
  if (url.fragment !== '') errors.invalid(path, url.fragment, 'fragments are not permitted in the URL');
  if (url.query !== '') errors.invalid(path, url.query, 'query parameters are not permitted in the URL');
}

export function validateWebhookService(
  namespace: string,
  name: string,
  urlPath: string | undefined,
  port: number,
  path: Path,
  errors: Errors,
): void {
  if (name === '') errors.required(path.child('name'));
  if (namespace === '') errors.required(path.child('namespace'));
  const problems = portNumber(port);
  if (problems.length > 0) errors.invalid(path.child('port'), port, `port is not valid: ${problems.join(', ')}`);
  if (urlPath === undefined || urlPath === '' || urlPath === '/') return;
  const at = path.child('path');
  if (urlPath === '//') {
    errors.invalid(at, urlPath, 'segment[0] may not be empty');
    return;
  }
  if (!urlPath.startsWith('/')) errors.invalid(at, urlPath, "must start with a '/'");
  urlPath
    .slice(1)
    .replace(/\/$/, '')
    .split('/')
    .forEach((step, i) => {
      if (step === '') errors.invalid(at, urlPath, `segment[${i}] may not be empty`);
      else for (const message of dns1123Subdomain(step)) errors.invalid(at, urlPath, `segment[${i}]: ${message}`);
    });
}

/** Requires base64-encoded PEM certificates. */
export function validateCaBundle(bundle: string, path: Path, errors: Errors): void {
  const bytes = decodeBytes(bundle);
  const blocks = (bytes.ok ? latin1Text(bytes.text) : '').match(/-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\s]+-----END CERTIFICATE-----/g);
  if (blocks === null) errors.invalid(path, bundle, 'unable to load root certificates: unable to parse bytes as PEM block');
}
