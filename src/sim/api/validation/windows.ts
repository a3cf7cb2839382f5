// The rules for Windows options, and for the fields that only one operating system has.
import type { Container, PodSpec, WindowsSecurityContextOptions } from '../generated/types.ts';
import type { Check, Place } from './engine.ts';
import { compile } from './engine.ts';
import { byteLength } from './field.ts';
import { dns1123Subdomain } from './names.ts';
import type { InPod } from './pod-context.ts';
import { allContainers, everyContainer } from './pod-context.ts';
import { absentAs, cases, derived, fields, first, forbidden, format, missing, must, unsupported, when } from './rules.ts';

const NETBIOS = /^[^\\/:*?"<>|.][^\\/:*?"<>|]{0,14}$/;
const isDnsName = (domain: string): boolean => domain.split('.').every((label) => /^(?!-)[-a-zA-Z0-9]{1,63}(?<!-)$/.test(label));

/** The parts of `[DOMAIN\]USER`. */
const domainPart = (test: (domain: string) => boolean, fault: string): Check<string> =>
  must((name) => !name.includes('\\') || test(name.slice(0, name.indexOf('\\'))), `runAsUserName's Domain ${fault}`);
const userPart = (test: (user: string) => boolean, fault: string): Check<string> =>
  must((name) => test(name.slice(name.indexOf('\\') + 1)), `runAsUserName's User ${fault}`);

const options: Check<WindowsSecurityContextOptions> = compile<WindowsSecurityContextOptions, unknown, unknown>({
  gmsaCredentialSpecName: format(dns1123Subdomain),
  gmsaCredentialSpec: [
    must((spec) => spec !== '', 'gmsaCredentialSpec cannot be an empty string'),
    must((spec) => byteLength(spec) <= 64 * 1024, 'gmsaCredentialSpec size must be under 64 KiB'),
  ],
  runAsUserName: first(
    must((name) => name !== '', 'runAsUserName cannot be an empty string'),
    must((name) => !/[^ -~\x80-\uffff]/.test(name), 'runAsUserName cannot contain control characters'),
    must((name) => name.indexOf('\\') === name.lastIndexOf('\\'), 'runAsUserName cannot contain more than one backslash'),
    [
      domainPart((domain) => byteLength(domain) < 256, 'length must be under 256 characters'),
      domainPart((domain) => NETBIOS.test(domain) || isDnsName(domain), "doesn't match the NetBios nor the DNS format"),
      userPart((user) => user !== '', 'cannot be empty'),
      userPart((user) => byteLength(user) <= 104, 'length must not be longer than 104 characters'),
      userPart((user) => !/^[. ]+$/.test(user), 'cannot contain only periods or spaces'),
      userPart((user) => !/["/\\:;|=,+*?<>@[\]]/.test(user), 'cannot contain the following characters: "/\\:;|=,+*?<>@[]'),
    ],
  ),
});

const hostProcessOf = ({ securityContext }: Container | PodSpec): boolean | undefined => securityContext?.windowsOptions?.hostProcess;
const hostProcesses = (spec: PodSpec): readonly unknown[] => allContainers(spec).map((each) => hostProcessOf(each) ?? hostProcessOf(spec));

const hostProcess = compile<PodSpec, InPod, unknown>([
  everyContainer<InPod>({
    securityContext: {
      windowsOptions: {
        hostProcess: must(
          (own, { context }) => own === (hostProcessOf(context.spec) ?? own),
          (own) => `pod hostProcess value must be identical if both are specified, was ${!own}`,
        ),
      },
    },
  }),
  when(
    (spec) => hostProcesses(spec).includes(true),
    must(
      (spec) => hostProcesses(spec).every(Boolean),
      'If pod contains any hostProcess containers then all containers must be HostProcess containers',
      () => '',
    ),
    {
      hostNetwork: absentAs(
        false,
        must((shared) => shared, 'hostNetwork must be true if pod contains any hostProcess containers'),
      ),
    },
  ),
]);

const notOnLinux: Check<unknown> = forbidden('windows options cannot be set for a linux pod');
const notOnWindows: Check<unknown> = forbidden('cannot be set for a windows pod');

const operatingSystem: Check<PodSpec> = cases(
  ({ os }) => os?.name,
  {
    '': { os: { name: missing() } },
    linux: [{ securityContext: { windowsOptions: notOnLinux } }, everyContainer({ securityContext: { windowsOptions: notOnLinux } })],
    windows: [
      { securityContext: fields(['appArmorProfile', 'seLinuxOptions'], notOnWindows) },
      fields(['hostUsers', 'hostPID', 'hostIPC'], notOnWindows),
      {
        securityContext: fields(['seccompProfile', 'fsGroup', 'fsGroupChangePolicy', 'sysctls'], notOnWindows),
        shareProcessNamespace: notOnWindows,
      },
      {
        securityContext: fields(
          ['runAsUser', 'runAsGroup', 'supplementalGroups', 'supplementalGroupsPolicy', 'seLinuxChangePolicy'],
          notOnWindows,
        ),
      },
      everyContainer({
        securityContext: [
          fields(['appArmorProfile', 'seLinuxOptions', 'seccompProfile', 'capabilities', 'readOnlyRootFilesystem'], notOnWindows),
          fields(['privileged', 'allowPrivilegeEscalation', 'procMount', 'runAsUser', 'runAsGroup'], notOnWindows),
        ],
      }),
    ],
  },
  { os: derived(({ name }) => name, unsupported(['linux', 'windows'])) },
);

export const checkWindowsOptions = (value: WindowsSecurityContextOptions, at: Place<WindowsSecurityContextOptions>): void =>
  options(value, at);
export const checkHostProcess = (spec: PodSpec, at: Place<PodSpec, InPod>): void => hostProcess(spec, at);
export const checkOperatingSystem = (spec: PodSpec, at: Place<PodSpec>): void => operatingSystem(spec, at);
