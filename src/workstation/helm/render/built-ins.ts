// The objects that a template finds in its dot: .Chart, .Files, .Capabilities and .Release.
import { GoObject } from '#lib/go/template/data.ts';
import type { Value, ValueMap } from '#lib/go/template/data.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import { baseName } from '#lib/shell/paths.ts';
import { textOf } from '../chart/chart.ts';
import type { Metadata } from '../chart/metadata.ts';
import { toBase64, toYaml } from '../encodings.ts';
import { fixed, int } from '../functions/define.ts';
import { globMatcher } from '../paths.ts';
import { buildInfoOf } from '../version.ts';
import { type KubernetesVersion, gitVersionOf } from '#lib/kubernetes/version.ts';

export interface ReleaseFacts {
  readonly name: string;
  readonly namespace: string;
  readonly revision: number;
  readonly isUpgrade: boolean;
}

export function releaseObject({ name, namespace, revision, isUpgrade }: ReleaseFacts): ValueMap {
  return { Name: name, Namespace: namespace, Revision: int(revision), IsInstall: !isUpgrade, IsUpgrade: isUpgrade, Service: 'Helm' };
}

export function chartObject(metadata: Metadata, isRoot: boolean): ValueMap {
  const { maintainers = [], dependencies = [] } = metadata;
  return {
    APIVersion: metadata.apiVersion ?? '',
    Annotations: { ...metadata.annotations },
    AppVersion: metadata.appVersion ?? '',
    Condition: metadata.condition ?? '',
    Dependencies: dependencies.map(({ name, version = '', repository, condition = '', alias = '' }) => ({
      Name: name,
      Version: version,
      Repository: repository,
      Condition: condition,
      Alias: alias,
    })),
    Deprecated: metadata.deprecated ?? false,
    Description: metadata.description ?? '',
    Home: metadata.home ?? '',
    Icon: metadata.icon ?? '',
    IsRoot: isRoot,
    Keywords: metadata.keywords ?? [],
    KubeVersion: metadata.kubeVersion ?? '',
    Maintainers: maintainers.map(({ name = '', email = '', url = '' }) => ({ Name: name, Email: email, URL: url })),
    Name: metadata.name,
    Sources: metadata.sources ?? [],
    Tags: metadata.tags ?? '',
    Type: metadata.type ?? '',
    Version: metadata.version,
  };
}

export function filesObject(files: readonly FileText[]): GoObject {
  const read = (name: string): string => textOf(files, name) ?? '';
  const asYaml = (encode: (text: string) => string): string =>
    toYaml(Object.fromEntries(files.map(({ name, text }) => [baseName(name), encode(text)])));

  function glob(pattern: string): Value {
    const matches = globMatcher(pattern);
    return filesObject(files.filter(({ name }) => matches(name)));
  }

  return new GoObject({
    type: 'engine.files',
    data: Object.fromEntries(files.map(({ name, text }) => [name, text])),
    methods: {
      Get: fixed(['string'], read),
      Lines: fixed(['string'], (name) => (read(name) === '' ? [] : read(name).replace(/\n$/, '').split('\n'))),
      Glob: fixed(['string'], glob),
      AsConfig: fixed([], () => asYaml((text) => text)),
      AsSecrets: fixed([], () => asYaml(toBase64)),
    },
  });
}

const struct = (type: string, fields: ValueMap, text: string): GoObject => new GoObject({ type, data: fields, fields, text });

/** `hasApi` takes a text such as `apps/v1` or `apps/v1/Deployment`. */
export function capabilitiesObject(kubernetes: KubernetesVersion, hasApi: (api: string) => boolean, apis: readonly string[]): GoObject {
  const kubeVersion = gitVersionOf(kubernetes);
  const buildInfo = buildInfoOf(kubernetes);
  const [Major = '', Minor = ''] = kubeVersion.slice(1).split('.');
  const version = { Version: kubeVersion, GitVersion: kubeVersion, Major, Minor, String: kubeVersion };
  const fields = {
    KubeVersion: struct('common.KubeVersion', version, `{${kubeVersion} ${kubeVersion} ${Major} ${Minor}}`),
    APIVersions: new GoObject({ type: 'common.VersionSet', data: apis, methods: { Has: fixed(['string'], hasApi) } }),
    HelmVersion: struct('version.BuildInfo', { ...buildInfo }, `{${Object.values(buildInfo).join(' ')}}`),
  };
  return new GoObject({ type: '*common.Capabilities', data: fields, fields });
}
