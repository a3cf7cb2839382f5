// The known messages of the cluster and its containers. In each list the first match is used. classify.test.ts has examples.
import { ASSUMES_THAT, DOES_NOT_SIMULATE, HAS_NO_EFFECT, NOT_SIMULATED_BECAUSE, RESOLVES_NO_NAMES, SIMULATES } from './phrases.ts';
import { NO_EXECUTABLE, pattern } from './pattern.ts';

export const CLUSTER_PATTERNS = [
  // A probe's message goes on with the output of the probe, which may match any other pattern.
  pattern('probe_liveness', /^Liveness probe/),
  pattern('probe_readiness', /^Readiness probe/),
  pattern('probe_startup', /^Startup probe/),
  // kubectl may report a missing kind together with other errors.
  pattern('noKind', /no matches for kind "(\w+)" in version "([^"]+)"/, 'kind', 'version'),
  // A limit of the simulator.
  pattern('notSimulated', new RegExp(`(?:for volume "([^"]+)"[^]*)?(?:${NOT_SIMULATED_BECAUSE}|${DOES_NOT_SIMULATE})`), 'volume'),
  // The API server.
  pattern(
    'forbidden',
    /User "(?:system:serviceaccount:[^:]+:)?([^"]+)" cannot (\w+) (?:resource|path) "([^"]+)"/,
    'user',
    'action',
    'resource',
  ),
  pattern('escalation', /attempting to grant RBAC permissions/),
  pattern('unauthorized', /Unauthorized|must be logged in/),
  pattern('quotaExceeded', /exceeded quota: ([^\s,]+)(?:, requested: (\S+),)?/, 'quota', 'requested'),
  pattern('quotaNeedsResources', /failed quota: ([^\s:]+): must specify ([^\s;]+)/, 'quota', 'needed'),
  pattern('podSecurity', /violates PodSecurity "(\w+)/, 'level'),
  pattern('limitRange', /(?:maximum|minimum) \S+ usage per|limit to request ratio per/),
  pattern('noServiceAccount', /serviceaccount "([^"]+)" not found/, 'missing'),
  pattern('noPriorityClass', /no PriorityClass with name (\S+)/, 'missing'),
  pattern('namespaceTerminating', /because it is being terminated/),
  pattern('admissionPolicy', /ValidatingAdmissionPolicy '([^']+)'/, 'policy'),
  pattern('webhookDown', /failed calling webhook "([^"]+)"/, 'webhook'),
  pattern('ingressPathType', /cannot be used with pathType (\w+)/, 'pathType'),
  pattern('ingressPathTaken', /and path "[^"]*" is already defined in ingress (\S+)/, 'existing'),
  pattern('webhook', /webhook "([^"]+)"/, 'webhook'),
  pattern('budget', /disruption budget/),
  pattern('noNamespace', /namespaces "([^"]+)" not found/, 'missing'),
  pattern('exists', /"([^"]+)" already exists/, 'existing'),
  pattern('modified', /the object has been modified/),
  pattern('fieldConflict', /Apply failed with \d+ conflict/),
  pattern('unknownField', /unknown field "([^"]+)"/, 'field'),
  pattern('podContainers', /pod updates may not add or remove containers/),
  pattern('podImmutable', /pod updates may not change fields/),
  pattern('immutable', /is invalid:[\s*[]*([\w.[\]/-]+): [^\n]*(?:immutable|updates to statefulset spec|may not change)/, 'field'),
  pattern('probeWithoutAction', /is invalid:[\s*[]*[\w.[\]/-]+\.(\w+Probe): Required value: must specify a handler/, 'field'),
  pattern('jobRestartPolicy', /restartPolicy: Required value: valid values: "OnFailure", "Never"/),
  // With a detail, the message is also given for a field that is there but incomplete.
  pattern('incompleteField', /is invalid:[\s*[]*([\w.[\]/-]+): Required value: /, 'field'),
  pattern('requiredField', /is invalid:[\s*[]*([\w.[\]/-]+): Required value/, 'field'),
  pattern('selectorMismatch', /`selector` does not match template `labels`/),
  pattern('quantity', /quantities must match the regular expression|unable to parse (?:quantity's suffix|numeric part of quantity)/),
  // A rule that is short enough for a caption is quoted.
  pattern('brokenRule', /is invalid:[\s*[]*(?!patch:)([\w.[\]/-]+): Invalid value: "?[\w.-]*"?: (must [\w -]{1,60})$/m, 'field', 'rule'),
  // An error in a patch names no field of the user's.
  pattern('invalidField', /is invalid:[\s*[]*(?!patch:)([\w.[\]/-]+):/, 'field'),
  pattern('notBase64', /illegal base64 data/),
  pattern('wrongType', /cannot unmarshal|cannot be handled as a|unrecognized type: |cannot restore (?:slice|map|struct)/),
  pattern('timeout', /Timeout|request timed out|deadline exceeded/),
  // The kubelet and the storage controllers.
  pattern('noConfigMap', /configmap "([^"]+)" not found/, 'missing'),
  pattern('noSecret', /secret "([^"]+)" not found/, 'missing'),
  pattern('noKey', /couldn't find key (\S+) in (\w+) [^/]+\/(\S+)/, 'entry', 'source', 'missing'),
  pattern('noProvisioner', /no volume plugin matched/),
  pattern('noRequest', /missing request for (\w+)/, 'resource'),
  pattern('noStorageClass', /storageclass\S* "([^"]+)" not found/, 'missing'),
  pattern('runsAsRoot', /runAsNonRoot|non-root policy/),
  pattern('noProgram', NO_EXECUTABLE, 'program'),
  pattern('multiAttach', /^Multi-Attach/),
  pattern('mountKey', /for volume "([^"]+)".*non-existent \w+ key: (\S+)/, 'volume', 'entry'),
  pattern('hostPathType', /for volume "([^"]+)".*hostPath type check failed/, 'volume'),
  pattern('nfsServer', /mount\.nfs: Failed to resolve server (\S+):/, 'server'),
  pattern('mount', /(?:MountVolume|AttachVolume)[^"]*(?:"([^"]+)")?|Unable to attach or mount/, 'volume'),
  pattern('sandbox', /[Ff]ailed to create pod sandbox/),
  pattern('diskPressure', /low on resource: (?:ephemeral-storage|inodes)|DiskPressure/),
  pattern('memoryPressure', /low on resource: memory|MemoryPressure/),
  pattern('nodePressure', /node was low on resource|node had condition/),
  pattern('storageLimit', /ephemeral (?:local )?storage|EmptyDir volume .* exceeds/),
  pattern('deadline', /active on the node longer than the specified deadline/),
  pattern('rejectedByNode', /Pod was rejected/),
  pattern('notFound', /([a-z]+)[\w.]* "([^"]+)" not found/, 'resource', 'missing'),
  // kubectl itself.
  pattern('noFile', /the path "([^"]+)" does not exist/, 'file'),
  pattern('syntax', /error converting YAML|error parsing|yaml: line/),
  pattern('noResourceType', /doesn't have a resource type "([^"]+)"/, 'resource'),
  pattern('usage', /unknown (?:command|flag|shorthand flag)|required flag|--help/),
  pattern('waitedInVain', /timed out waiting|exceeded its progress deadline/),
  pattern('drainRefused', /cannot delete (?:DaemonSet-managed|Pods)/),
] as const;

export const SCHEDULER_PATTERNS = [
  pattern('volumePlace', /PersistentVolume's node affinity|volume node affinity|no available volume zone/),
  pattern('claim', /persistent ?volume|pvc|free storage/i),
  pattern('cpu', /Insufficient cpu/),
  pattern('memory', /Insufficient memory/),
  pattern('room', /Insufficient ([\w./-]*\w)|Too many (pods)/, 'resource'),
  pattern('ports', /free ports/),
  pattern('podAffinity', /match pod affinity/),
  pattern('podAntiAffinity', /match pod anti-affinity/),
  pattern('otherAntiAffinity', /existing pods anti-affinity/),
  pattern('spread', /topology spread/),
  pattern('labels', /node affinity|satisfy plugin\(s\) \[NodeAffinity\]/),
  pattern('cordoned', /were unschedulable/),
  pattern('taint', /taint/),
  pattern('noNodes', /no nodes available/),
] as const;

export const ERROR_PATTERNS = [
  pattern(
    'notSimulated',
    new RegExp(`(?:${DOES_NOT_SIMULATE}|${SIMULATES}|${RESOLVES_NO_NAMES})(?!.*(?:${ASSUMES_THAT}|${HAS_NO_EFFECT}))`),
  ),
  pattern('httpStatus', /statuscode: (\d+)/, 'status'),
  pattern('connectionRefused', /connection refused/i),
  pattern('noHttpAnswer', /Get "http:\S+": EOF$/),
  pattern('mountOnFile', /error mounting.*not a directory/),
  pattern('noProgram', NO_EXECUTABLE, 'program'),
  pattern('unknownUpstream', /host not found in upstream "([^":]+)/, 'host'),
  pattern('noCommand', /([^\s':][^':]*): (?:command )?not found\s*$/, 'program'),
  pattern('readOnly', /read-only file system/i),
  pattern('noFile', /(?:([^\s':]+)'?: )?no such file/i, 'path'),
  pattern(
    'noFile',
    /(?:Cannot find module|No module named|Could not import(?: module)?|Unable to access jarfile|^The application) ["']?([^\s"']+)/,
    'path',
  ),
  pattern('notPermitted', /permission denied|operation not permitted/i),
] as const;

export const LOG_PATTERNS = [
  pattern('rootServer', /^"root" execution of the PostgreSQL server/m),
  pattern('noDataDirectory', /^Run initdb or pg_basebackup|is not a valid data directory$/m),
  pattern('noSettingsFile', /(?:can't open config file|could not access the server configuration file) ['"](.+)['"]: No such file/, 'path'),
  pattern('refusedSetting', /^>>> '(.*)'\n(.+)/m, 'setting', 'reason'),
  pattern('rootUser', /((?:MYSQL|MARIADB)_USER)="root"/, 'variable'),
  pattern('rootUserExists', /CREATE USER failed for 'root'/),
  pattern('halfOfPair', /^error: missing '(\w+)' or '(\w+)'/m, 'first', 'second'),
  pattern('valueAndFile', /[Bb]oth (\w+) and \w+_FILE are set/, 'variable'),
  pattern('missingVariable', /(?:must specify|as an environment variable:\s+-|ERROR ==> The) ([A-Z_]+PASSWORD)/, 'variable'),
  // A start script's own words, such as `Error: DATABASE_URL environment variable is required` or `missing API_KEY`.
  pattern(
    'missingVariable',
    /\b([A-Z][A-Z\d]*_[A-Z\d_]+)\b[^\n]{0,30}\b(?:required|not set|not defined|unset|missing|must be set|is empty)|[Mm]issing\b[^\n]{0,40}?\b([A-Z][A-Z\d]*_[A-Z\d_]+)\b/,
    'variable',
  ),
  pattern('portInUse', /address (?:already )?in use/i),
] as const;
