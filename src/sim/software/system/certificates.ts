// Certificates and keys are placeholders. Each holds only what identifies it, so that a wrong file can be told from the right one.

export const PKI = '/etc/kubernetes/pki';
/** The start of the identity of every certificate that etcd's CA has signed. */
export const ETCD_CA = 'etcd-ca';

export const UNKNOWN_AUTHORITY = 'tls: failed to verify certificate: x509: certificate signed by unknown authority';
/** The errors of a client of etcd that does not use TLS, and of one that does not trust etcd's CA. */
export const NO_TLS = 'error reading server preface: EOF';
export const UNTRUSTED_ETCD = `transport: authentication handshake failed: ${UNKNOWN_AUTHORITY}`;

const pem = (label: string, identity: string): string => `-----BEGIN ${label}-----\n${identity}\n-----END ${label}-----\n`;

export const certificateOf = (identity: string): string => pem('CERTIFICATE', identity);
export const keyOf = (identity: string): string => pem('RSA PRIVATE KEY', identity);
export const identityIn = (text = ''): string => text.split('\n')[1] ?? '';
