// The Kubernetes version that the server reports.
import { metricText } from '#lib/kubernetes/prometheus.ts';
import { OptionError } from '#lib/base/option-error.ts';
import { type KubernetesVersion, gitVersionOf } from '#lib/kubernetes/version.ts';

type VersionField =
  | 'major'
  | 'minor'
  | 'emulationMajor'
  | 'emulationMinor'
  | 'minCompatibilityMajor'
  | 'minCompatibilityMinor'
  | 'gitVersion'
  | 'gitCommit'
  | 'gitTreeState'
  | 'buildDate'
  | 'goVersion'
  | 'compiler'
  | 'platform';

/** Returns the document at /version. */
export function versionInfo(kubernetes: KubernetesVersion): Readonly<Record<VersionField, string>> {
  return {
    major: '1',
    minor: String(kubernetes.minor),
    emulationMajor: '1',
    emulationMinor: String(kubernetes.minor),
    minCompatibilityMajor: '1',
    minCompatibilityMinor: String(kubernetes.minor - 1),
    gitVersion: gitVersionOf(kubernetes),
    gitCommit: 'unknown',
    gitTreeState: 'clean',
    buildDate: '1970-01-01T00:00:00Z',
    goVersion: kubernetes.goVersion,
    compiler: 'gc',
    platform: 'linux/amd64',
  };
}

/** Applies `--version=v…`, a custom version string for the same release. Throws OptionError. */
export function customVersion(version: string, kubernetes: KubernetesVersion): string {
  const own = gitVersionOf(kubernetes);
  const release = /^v?\d+\.\d+\.\d+(?=$|[-+])/.exec(version)?.[0];
  if (release?.replace('v', '') !== own.slice(1))
    throw new OptionError(
      `invalid argument "${version}" for "--version" flag: version "${version}" must match major/minor/patch of default version "${own}"`,
    );
  return version;
}

/** Returns the build info metric that every component exposes. */
export function buildInfo(kubernetes: KubernetesVersion): string {
  const { buildDate, compiler, gitCommit, gitTreeState, gitVersion, goVersion, major, minor, platform } = versionInfo(kubernetes);
  const labels = {
    build_date: buildDate,
    compiler,
    git_commit: gitCommit,
    git_tree_state: gitTreeState,
    git_version: gitVersion,
    go_version: goVersion,
    major,
    minor,
    platform,
  };
  const help =
    "[ALPHA] A metric with a constant '1' value labeled by major, minor, git version, git commit, git tree state, build date, Go version, and compiler from which Kubernetes was built, and platform on which it is running.";
  return metricText('gauge', 'kubernetes_build_info', help, [{ labels, value: 1 }]);
}
