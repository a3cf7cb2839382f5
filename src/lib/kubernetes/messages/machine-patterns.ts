// The known errors of commands on a machine or in a container, by the caption that explains each. The first match is used.
import { CGROUP_HINT, DOES_NOT_SIMULATE, NO_NODE_IS_ON, SIMULATES } from './phrases.ts';
import { NO_EXECUTABLE, pattern } from './pattern.ts';

export const MACHINE_PATTERNS = [
  pattern('machine_unknownHost', /Could not resolve hostname ([^\s:]+)/, 'name'),
  pattern('machine_unreachable', /ssh: connect to host (\S+) port|Read from remote host ([^\s:]+)/, 'name'),
  pattern('machine_notRoot', /^(\S+)@\S+: Permission denied/m, 'name'),
  pattern('machine_noMachine', new RegExp(NO_NODE_IS_ON)),
  pattern('machine_runtimeDown', /Cannot connect to the Docker daemon|validate CRI v1 runtime API/),
  pattern('container_missing', /No such container: ([^\s:]+)|find container "([^"]+)"|No such object: (\S+)/, 'name'),
  pattern('machine_noImage', /No such image: (\S+)|does not exist locally with the tag: (\S+)/, 'name'),
  pattern('machine_notInRegistry', /pull access denied|manifest unknown|failed to resolve reference|pulling image:/),
  pattern('machine_notYours', /requested access to the resource is denied/),
  pattern('container_nameTaken', /The container name "\/([^"]+)" is already in use/, 'name'),
  pattern('container_portTaken', /Bind for \S+:(\d+) failed/, 'name'),
  pattern('container_stillRunning', /container "([^"]+)"(?:: container)? is running/, 'name'),
  pattern('container_notRunning', /container \S+ is not running/),
  pattern('machine_imageInUse', /unable to delete (\S+) (?:- container|.*used by)|remove repository reference "(\S+)"/, 'name'),
  pattern('machine_inUse', /remove (\S+): volume is in use|network (\S+) has active endpoints/, 'name'),
  pattern('machine_noSuchResource', /get (\S+): no such volume|network (\S+) not found/, 'name'),
  pattern('machine_badInstruction', /^Dockerfile:(\d+)/m, 'name'),
  pattern('machine_noDockerfile', /failed to read dockerfile/),
  pattern('machine_buildFailed', /failed to build/),
  pattern('container_noProgram', NO_EXECUTABLE, 'name'),
  pattern('machine_noFile', /Could not find the file (\S+) in container|lstat (\S+): no such/, 'name'),
  pattern('machine_noUnit', /Unit (\S+) (?:does not exist|not found|not loaded|could not be found)/, 'name'),
  pattern(
    'machine_usage',
    /requires (?:at most )?\d argument|accepts no arguments|needs an argument|^unknown flag|docker: unknown command/m,
  ),
  pattern('machine_notSimulated', new RegExp(`${DOES_NOT_SIMULATE}|${SIMULATES}`)),
  pattern('machine_cgroupVersion', new RegExp(`${CGROUP_HINT} v([12])`), 'name'),
  pattern('machine_noProgram', /([^\s:]+): (?:command )?not found|failed to execute ([^\s:]+)/, 'name'),
  pattern('machine_badValue', /write error: Invalid argument/),
  pattern('machine_noProcess', /No such process|cannot open \/proc\/\d+/),
  pattern('machine_cgroupBusy', /Device or resource busy/),
  pattern('machine_noMorePids', /fork: /),
  pattern('machine_exists', /['‘ ]([^\s'‘’:]+)['’]?: File exists/, 'name'),
  pattern('machine_noFile', /['‘ ]([^\s'‘’:]+)['’]?: (?:No such file|no such file|nonexistent directory)/, 'name'),
  pattern('machine_readOnly', /Read-only file system/),
  pattern('machine_noSpace', /No space left on device/),
  pattern('machine_notPermitted', /Permission denied|Operation not permitted/),
  pattern('machine_usage', /usage:|correct syntax|(?:invalid|unrecognized) \w+|Too few arguments|syntax error/i),
] as const;

export const CLIENT_PATTERNS = [
  pattern('request_unresolved', /(?:Could not resolve host: |bad address ')([^\s':]+)/, 'host'),
  pattern('request_refused', /curl: \(7\) Failed to connect to (\S+)/, 'host'),
  pattern('request_timeout', /curl: \(28\) Failed to connect to (\S+)/, 'host'),
  pattern('request_gaveUp', /curl: \(28\)|download timed out/),
] as const;
