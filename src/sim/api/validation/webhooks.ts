// The rules for the address of a webhook.
import type { ServiceReference } from '../generated/types.ts';
import { decodeUtf8 } from '../utf8.ts';
import type { Check, Rules } from './engine.ts';
import { asFunction, validate } from './engine.ts';
import type { Errors, Path } from './field.ts';
import { dns1123Subdomain } from './names.ts';
import { format, isEmpty, must, range, required, when } from './rules.ts';
import { splitUrl } from './url.ts';

const FORM = '; desired format: https://host[/path]';

type Url = Exclude<ReturnType<typeof splitUrl>, string>;

const part = (name: keyof Url, test: (text: string | undefined) => boolean, detail: string): Check<Url> =>
  must(
    (url) => test(url[name]),
    detail,
    (url) => url[name],
  );

const parts: Rules<Url> = [
  part('scheme', (scheme) => scheme === 'https', `'https' is the only allowed URL scheme${FORM}`),
  part('host', Boolean, `host must be specified${FORM}`),
  part('user', (user) => user === undefined, 'user information is not permitted in the URL'),
  part('fragment', isEmpty, 'fragments are not permitted in the URL'),
  part('query', isEmpty, 'query parameters are not permitted in the URL'),
];

export const webhookUrl: Check<string> = (text, { errors, path }) => {
  const url = splitUrl(text);
  if (typeof url === 'string') errors.required(path, `url must be a valid URL: ${url}${FORM}`);
  else validate(parts, url, errors, { path });
};

const segmentProblems = (path: string): readonly string[] =>
  path
    .slice(1)
    .replace(/\/$/, '')
    .split('/')
    .flatMap((segment, i) =>
      segment ? dns1123Subdomain(segment).map((message) => `segment[${i}]: ${message}`) : `segment[${i}] may not be empty`,
    );

export const webhookService: Rules<ServiceReference> = {
  name: required(),
  namespace: required(),
  port: range(1, 65535, 'port is not valid: must be between 1 and 65535, inclusive'),
  path: when(
    (path) => path !== '' && path !== '/',
    must((path) => path.startsWith('/'), "must start with a '/'"),
    format(segmentProblems),
  ),
};

export const caBundle: Check<string> = must(
  (bundle) => /-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\s]+-----END CERTIFICATE-----/.test(decodeUtf8(bundle)),
  'unable to load root certificates: unable to parse bytes as PEM block',
);

export const validateWebhookUrl = asFunction<string>(webhookUrl);
export const validateCaBundle = asFunction<string>(caBundle);

export function validateWebhookService(
  namespace: string,
  name: string,
  urlPath: string | undefined,
  port: number,
  path: Path,
  errors: Errors,
): void {
  validate<ServiceReference>(webhookService, { namespace, name, path: urlPath, port }, errors, { path });
}
