// A certificate authority for one served cluster. It and its certificates only last as long as the process.
import 'reflect-metadata';
import { createPrivateKey } from 'node:crypto';
import { isIP } from 'node:net';
import {
  BasicConstraintsExtension,
  ExtendedKeyUsage,
  ExtendedKeyUsageExtension,
  KeyUsageFlags,
  KeyUsagesExtension,
  Pkcs10CertificateRequest,
  SubjectAlternativeNameExtension,
  X509Certificate,
  X509CertificateGenerator,
} from '@peculiar/x509';
import type { Extension, JsonName, Name } from '@peculiar/x509';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' } as const;
/** The algorithm of user-supplied RSA CAs, as openssl and cfssl create them. */
const RSA = { name: 'RSASSA-PKCS1-v1_5', hash: 'SHA-256' } as const;
const DAY_MS = 86_400_000;
/** As in kubeadm: ten years for the CA, and one year for the certificates that it signs. */
const AUTHORITY_DAYS = 3650;
const CERTIFICATE_DAYS = 365;
/** Certificates are backdated by this much, in case a client's clock is behind. */
const SKEW_MS = 300_000;

/** A certificate and its key, in PEM. */
export interface CertificatePair {
  readonly certificate: string;
  readonly key: string;
}
export interface CertificateUser {
  readonly name: string;
  readonly groups: readonly string[];
}

export class Authority {
  /** In PEM. */
  readonly certificate: string;
  private readonly key: CryptoKey;
  /** Kept in its original encoding, because clients compare issuer names byte by byte. */
  private readonly subject: Name;

  private constructor(certificate: X509Certificate, key: CryptoKey) {
    this.certificate = `${certificate.toString('pem')}\n`;
    this.key = key;
    this.subject = certificate.subjectName;
  }

  /** Loads an existing CA from PEM. Rejects keys other than RSA and P-256. */
  static async read({ certificate, key }: CertificatePair): Promise<Authority> {
    const secret = createPrivateKey(key);
    const algorithm = secret.asymmetricKeyType === 'rsa' ? RSA : ALGORITHM;
    return new Authority(
      new X509Certificate(certificate),
      await crypto.subtle.importKey('pkcs8', secret.export({ type: 'pkcs8', format: 'der' }), algorithm, false, ['sign']),
    );
  }

  static async create(): Promise<Authority> {
    const keys = await newKeys();
    const certificate = await X509CertificateGenerator.createSelfSigned({
      name: 'CN=kubernetes',
      keys,
      signingAlgorithm: ALGORITHM,
      ...validityPeriod(AUTHORITY_DAYS),
      extensions: [
        new BasicConstraintsExtension(true, undefined, true),
        new KeyUsagesExtension(KeyUsageFlags.digitalSignature | KeyUsageFlags.keyEncipherment | KeyUsageFlags.keyCertSign, true),
      ],
    });
    return new Authority(certificate, keys.privateKey);
  }

  /** Issues a serving certificate for these host names and IP addresses. */
  async issueServing(hosts: readonly string[]): Promise<CertificatePair> {
    const names = new SubjectAlternativeNameExtension(
      hosts.map((value) => ({ type: isIP(value) === 0 ? ('dns' as const) : ('ip' as const), value })),
    );
    return this.issue([{ CN: ['kube-apiserver'] }], [new ExtendedKeyUsageExtension([ExtendedKeyUsage.serverAuth]), names]);
  }

  /** Issues a client certificate with the user as CN and the groups as O. */
  async issueClient({ name, groups }: CertificateUser): Promise<CertificatePair> {
    return this.issue(
      [...groups.map((group) => ({ O: [group] })), { CN: [name] }],
      [new ExtendedKeyUsageExtension([ExtendedKeyUsage.clientAuth])],
    );
  }

  /** Signs a PEM certificate request. Rejects if it is malformed or its signature is invalid. */
  async sign(request: string, seconds: number): Promise<string> {
    const asked = new Pkcs10CertificateRequest(request);
    if (!(await asked.verify())) throw new Error('the request has an invalid signature');
    return this.certify(asked.subjectName.toJSON(), await asked.publicKey.export(), seconds / (DAY_MS / 1000), [
      new ExtendedKeyUsageExtension([ExtendedKeyUsage.clientAuth]),
    ]);
  }

  private async issue(subject: JsonName, extensions: readonly Extension[]): Promise<CertificatePair> {
    const keys = await newKeys();
    const key = Buffer.from(await crypto.subtle.exportKey('pkcs8', keys.privateKey)).toString('base64');
    return {
      certificate: await this.certify(subject, keys.publicKey, CERTIFICATE_DAYS, extensions),
      key: `-----BEGIN PRIVATE KEY-----\n${key.replaceAll(/.{64}/g, '$&\n')}\n-----END PRIVATE KEY-----\n`,
    };
  }

  private async certify(subject: JsonName, publicKey: CryptoKey, days: number, extensions: readonly Extension[]): Promise<string> {
    const usages = new KeyUsagesExtension(KeyUsageFlags.digitalSignature | KeyUsageFlags.keyEncipherment, true);
    const certificate = await X509CertificateGenerator.create({
      subject,
      issuer: this.subject,
      publicKey,
      signingKey: this.key,
      signingAlgorithm: this.key.algorithm.name === RSA.name ? RSA : ALGORITHM,
      ...validityPeriod(days),
      extensions: [usages, new BasicConstraintsExtension(false, undefined, true), ...extensions],
    });
    return `${certificate.toString('pem')}\n`;
  }
}

function newKeys(): Promise<CryptoKeyPair> {
  return crypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
}

function validityPeriod(days: number): { readonly notBefore: Date; readonly notAfter: Date } {
  const nowMs = Date.now();
  return { notBefore: new Date(nowMs - SKEW_MS), notAfter: new Date(nowMs + days * DAY_MS) };
}
