// Certificates and keys are placeholders. Each holds only what identifies it, so that a wrong file can be told from the right one.

export const PKI = '/etc/kubernetes/pki';
/** The start of the identity of every certificate that etcd's CA has signed. */
export const ETCD_CA = 'etcd-ca';

const pem = (label: string, identity: string): string => `-----BEGIN ${label}-----\n${identity}\n-----END ${label}-----\n`;

export const certificateOf = (identity: string): string => pem('CERTIFICATE', identity);
export const keyOf = (identity: string): string => pem('RSA PRIVATE KEY', identity);
export const identityIn = (text = ''): string => text.split('\n')[1] ?? '';
