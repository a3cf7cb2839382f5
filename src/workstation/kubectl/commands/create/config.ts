// kubectl create configmap and create secret.
import type { JsonObject } from '#sim/api/generated/types.ts';
import { goJson } from '#lib/go/format.ts';
import { encodeUtf8 } from '#sim/api/utf8.ts';
import { KubectlError } from '../../errors.ts';
import { flag } from '../../flags.ts';
import { readFileText } from '../../paths.ts';
import type { Shell } from '../../shell.ts';
import { APPEND_HASH, DATA_FLAGS, dataOf, filePairs, hashedName } from './data.ts';
import type { Data } from './data.ts';
import type { Generator } from './generator.ts';
import { requireKeyPair } from './pem.ts';

export const configMap: Generator = {
  name: 'create configmap',
  aliases: ['cm'],
  about: 'Create a config map based on a file, directory, or specified literal value.',
  flags: DATA_FLAGS,
  refused: 'failed to create configmap:',
  make(name, shell) {
    const fields = shell.configMapFields(dataOf('ConfigMap', name, shell));
    return {
      apiVersion: 'v1',
      ...fields,
      kind: 'ConfigMap',
      metadata: { name: hashedName(shell, name, { kind: 'ConfigMap', data: {}, ...fields }) },
    };
  },
};

const ERROR_PREFIX = 'failed to create secret';

function secretOf(shell: Shell, name: string, type: string, texts: Data): JsonObject {
  const data = Object.fromEntries(Object.entries(texts).map(([key, text]) => [key, encodeUtf8(text)]));
  return {
    apiVersion: 'v1',
    ...(Object.keys(data).length > 0 && { data }),
    kind: 'Secret',
    metadata: { name: hashedName(shell, name, { kind: 'Secret', type, data }) },
    ...(type !== '' && { type }),
  };
}

const genericSecret: Generator = {
  name: 'create secret generic',
  about: 'Create a secret based on a file, directory, or specified literal value.',
  flags: [...DATA_FLAGS, flag('type')],
  refused: ERROR_PREFIX,
  make: (name, shell) => secretOf(shell, name, shell.flags.text('type'), dataOf('Secret', name, shell)),
};

const DOCKER_KEY = '.dockerconfigjson';

const registrySecret: Generator = {
  name: 'create secret docker-registry',
  about: 'Create a new secret for use with Docker registries.',
  refused: ERROR_PREFIX,
  flags: [
    flag('docker-username'),
    flag('docker-password'),
    flag('docker-email'),
    flag('docker-server', 'string', { initial: 'https://index.docker.io/v1/' }),
    flag('from-file', 'strings'),
    APPEND_HASH,
  ],
  make(name, shell) {
    const { flags } = shell;
    const [username, password, email, server] = ['docker-username', 'docker-password', 'docker-email', 'docker-server'].map((each) =>
      flags.text(each),
    );
    const files = flags.all('from-file');
    if (files.length === 0 && (!username || !password || !server))
      throw new KubectlError(
        'either --from-file or the combination of --docker-username, --docker-password and --docker-server is required',
      );
    const data: Data = {};
    for (const source of files)
      for (const [key, text] of filePairs(shell, source.includes('=') ? source : `${DOCKER_KEY}=${source}`)) data[key] = text;
    const entry = { username, password, ...(email !== '' && { email }), auth: encodeUtf8(`${username}:${password}`) };
    if (files.length === 0) data[DOCKER_KEY] = goJson({ auths: { [server ?? '']: entry } });
    return secretOf(shell, name, 'kubernetes.io/dockerconfigjson', data);
  },
};

const tlsSecret: Generator = {
  name: 'create secret tls',
  about: 'Create a TLS secret from the given public/private key pair.',
  flags: [flag('cert'), flag('key'), APPEND_HASH],
  refused: ERROR_PREFIX,
  make(name, shell) {
    const [cert, key] = [shell.flags.text('cert'), shell.flags.text('key')];
    if (cert === '' || key === '') throw new KubectlError('key and cert must be specified');
    const read = (path: string): string => readFileText(shell, path, (problem) => `Cannot read file ${path}, open ${path}: ${problem}`);
    const data = { 'tls.crt': read(cert), 'tls.key': read(key) };
    requireKeyPair(data['tls.crt'], data['tls.key']);
    return secretOf(shell, name, 'kubernetes.io/tls', data);
  },
};

export const SECRETS: readonly Generator[] = [registrySecret, tlsSecret, genericSecret];
