// Tells a site on the internet from the names that a user gives to a Service or an Ingress.

/** Captures the scheme and the host: `https` and `get.k3s.io` of `https://get.k3s.io/?a=1`. */
const ADDRESS = /^(?:(https?):\/\/)?((?:[a-z\d-]+\.)+[a-z]{2,})(?::\d+)?(?:[/?#]|$)/i;
/** The names that are reserved for tests or lead into a cluster, such as `shop.test`, `api.example.com` and `10.0.0.1.nip.io`. */
const PRIVATE_HOST = /\.(?:test|local|localhost|localdomain|internal|lan|invalid|svc|example(?:\.\w+)?|(?:nip|sslip|xip)\.io)$/;
/** The endings that a namespace is unlikely to have: `helm.io` is a site, but `web.dev` may be a Service. */
const COMMON_ENDING = /\.(?:com|net|org|io|cn|info|sh|me)$/;

/** Returns the host of an address on the internet, and undefined for any other word. */
export function internetHostOf(address: string): string | undefined {
  const [, scheme, host] = ADDRESS.exec(address.toLowerCase()) ?? [];
  if (host === undefined || PRIVATE_HOST.test(host)) return undefined;
  return scheme === 'https' || COMMON_ENDING.test(host) ? host : undefined;
}
