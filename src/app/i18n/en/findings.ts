export default {
  noNodeBecause: 'The scheduler found no node: {{reasons}}.',
  count: {
    problem_one: '{{count}} problem',
    problem_other: '{{count}} problems',
    note_one: '{{count}} note',
    note_other: '{{count}} notes',
    notSimulated_one: '{{count}} not simulated',
    notSimulated_other: '{{count}} not simulated',
  },
  unknown: 'Wheelhouse does not know the cause. Start from the evidence and the commands below.',
  title: 'Problems and notes',
  consequence: '{{subject}} needs {{refused}}, which was refused.',
  mark: 'Has a problem',
  inFile: 'Problems and notes in this file',
  affects: 'Also affects {{objects}}.',
  line: 'Line {{line}}',
  inImage:
    'That line is part of the image. After you edit it, build a new image if you built this one here. Otherwise replace the pods, as with kubectl rollout restart.',
  fileLine: '{{file}}, line {{line}}',
  inspect: 'Inspect {{kind}} {{name}}',
  inspectComponent: 'Inspect {{name}}',
  kubectl: 'Find it with kubectl',
  change: 'Change to {{value}}',
  add: 'Add {{field}}: {{value}}',
  run: 'Run {{command}}',
  asHint: '{{action}} (counts as a hint)',
  changed: 'The file is changed. Apply it to update the cluster.',
  releaseFirst: 'The old pod would keep the volume from the new one.',
  deleteFirst: 'The file is changed, but this field cannot be updated.',
  replace: 'Delete it and apply again',
  loss: {
    data: '{{kind}} {{name}} has to be replaced, which can delete the data in its volume.',
    noData: '{{kind}} {{name}} has to be replaced. It has no volume yet, so no data is lost.',
    pods: '{{kind}} {{name}} has to be replaced. Its containers stop, and their files outside lasting volumes are lost.',
    address: '{{kind}} {{name}} has to be replaced. It loses its assigned IP addresses and node ports.',
    settings: '{{kind}} {{name}} has to be replaced. It loses any setting that is not in your file.',
  },
  hidden: 'Something is wrong. Finding the cause is part of this exercise.',
  reveal: 'Show the cause (counts as a hint)',
  remedy: {
    ingressPort: 'An Ingress names the Service’s port, not the container’s.',
    ingressClass: 'A controller takes only the Ingresses of its own class.',
    ingressNoClass: 'On a cluster with a default class, the file works as it is. Here, set ingressClassName to {{classes}}.',
    imageNotLoaded:
      'An image that you build yourself has to be loaded into each cluster. Unless you have built it here with docker build, a stand-in is loaded.',
    imageLocal: 'If you build it yourself, load it into the cluster; a stand-in takes its place here. Otherwise check the spelling.',
    imageLocalAlways:
      'If you build it yourself, load it into the cluster, and then change imagePullPolicy, which is Always by default without a tag or with latest. Otherwise check the spelling.',
    imageIgnored: 'Always is the default without a tag or with latest. Any other policy uses the loaded image.',
    imageOldOnNode:
      'Build and push the image with a new tag, and use that tag here. Or set imagePullPolicy to Always, so that each new pod pulls what was last pushed.',
    imageOldLoaded: 'Load the image again after each build, and then replace the pods.',
    imageOldInRegistry: 'Push the image again after each build, and then replace the pods.',
    imageOldInPod: 'The tag is the same, so Kubernetes sees no change. Replace the pods, and the new ones get the new build.',
    processVariablePair: 'Set both to create the root account, or neither to run without one.',
    processVariableTwice: 'Keep one: the value itself, or the path of a file that holds it.',
    nfsStandIn:
      'Pods that name the same server and path share their files. A real cluster needs that server, its export, and an NFS client on every node.',
    nfsOnNode: 'On a real cluster, that node needs an NFS server and the directory in /etc/exports, and every node needs an NFS client.',
    nfsOldProvisioner:
      'There its claims stay Pending, and its log says “selfLink was empty”. Use its successor, nfs-subdir-external-provisioner, which takes the same settings.',
    nfsServer:
      'The node mounts the volume, and it cannot resolve the names of Services, nor those in your own machines’ /etc/hosts. Write the server’s IP address; any works here.',
    nfsNoProvisioner: 'Apply the Deployment of nfs-subdir-external-provisioner with that PROVISIONER_NAME, or use the class standard.',
    nfsProvisionerDown: 'Find out why that pod does not run. The claim gets its volume once it does.',
    nfsProvisionerName: 'The provisioner of the StorageClass has to equal the Deployment’s PROVISIONER_NAME.',
    nfsRefused: 'Bind its ClusterRole to the ServiceAccount {{account}}, and check the namespace in the binding’s subject.',
    ingressNoController: 'Install the ingress-nginx add-on. It is retired, so a real cluster needs another controller.',
    targetPort: 'Set targetPort to the port on which the program listens. containerPort does not change that port.',
    headlessPort: 'A headless Service forwards nothing, so clients must call the port on which the pods listen. Name that port here too.',
    loopback: 'Have the program listen on 0.0.0.0.',
    otherNamespace: 'This reference cannot cross namespaces. Put both in the same one.',
    probeStatus: 'The probe needs a path that answers with a status from 200 to 399.',
    probePort: 'Probe the port on which the program listens. If it only starts slowly, use a startup probe that allows enough time.',
    memoryMilli: 'For mebibytes, write {{meant}}.',
    memoryBytes: 'For mebibytes, write {{meant}}.',
    commandQuotes: 'Replace them with straight quotes.',
    commandString: 'Make the program and each argument an item of the list.',
    noClaim: 'Create the claim in the same namespace, or correct claimName.',
    noClass: 'Name a class that exists, or leave the field out to get the default class.',
    volumeMismatch: 'A volume needs the claim’s class and modes, and at least its size.',
    volumeTaken: 'A volume serves one claim. Create another volume, or remove the claimRef of a Released one.',
    ruleGroup: 'The rule grants nothing on {{resource}} until apiGroups includes {{group}}.',
    ruleResource: 'A rule names resources in the plural and in lower case.',
    callNamespace: 'From another namespace, call it as {{meant}}.',
    callUnknown: 'Correct the name, or create a Service that has it.',
    callUnknown_meant: 'The name was probably meant to be {{meant}}.',
    callMissingService: 'Create a Service of that name, which selects the pods of {{workload}}.',
    callNoService: 'Only a Service gives pods a name in DNS. Create one that selects them.',
    callFromBrowser:
      'The page’s scripts run in the browser, and only pods can use a Service’s name. Give {{setting}} an address that an Ingress or a node port serves, or a path such as /api that the front end’s server passes on.',
    callBrowserLocalhost:
      'That reaches {{service}} only while you forward the port. For other visitors, use an address that an Ingress or a node port serves.',
    callOldValue: 'A program reads its settings only when it starts. Replace its pods, so that they read the new value.',
    callLocalhost: 'In a pod, localhost is that pod itself. Call the database by the name of its Service, {{meant}}.',
    callPort: 'A client uses the Service’s port, not its targetPort. Only a headless Service is called on the pod’s own port.',
    callSecretAddress:
      'Compare the host and port in {{setting}} with the Service’s name, namespace and port. A Secret’s value is not shown here.',
    callOtherDns: 'Only the cluster’s DNS knows Services. Set dnsPolicy to {{meant}}.',
    callOtherDns_hostNetwork: 'With hostNetwork, a pod asks its node’s DNS server, which knows no Services. Set dnsPolicy to {{meant}}.',
    callNoSearch: 'Set dnsPolicy to {{meant}}, or call the Service by its full name.',
    callUser: 'Make {{setting}} name a user of {{server}}, or create that user.',
    callDatabase: 'Make {{setting}} name a database of {{server}}, or create it, as with MYSQL_DATABASE or POSTGRES_DB.',
    callPassword: 'The password in {{setting}} differs from {{serverSetting}} of {{server}}. Take both from the same key of a Secret.',
    callOldPassword:
      '{{server}} reads {{serverSetting}} only while its data directory is empty. Use the stored password, change it inside the database, or delete the volume and its data.',
    callOldSetUp:
      '{{server}} creates users and databases only while its data directory is empty. Create it inside the database, or delete the volume and its data.',
    callSkippedUser: '{{serverSetting}} needs MYSQL_PASSWORD beside it. Add that, and let {{server}} start with an empty data directory.',
    callNoUser: 'Without it, WordPress logs in as “example username”. Set {{setting}} to a user of {{server}}.',
    callAuthSource: 'MongoDB looks a user up in the database that the URL names. Add authSource=admin to the URL in {{setting}}.',
    callOutside: 'Wheelhouse does not simulate the internet. The call may work on a real cluster.',
    declaredPort: 'The stand-in answers on any port, but your real image will not. Set targetPort to the port on which it listens.',
    exposedPort: 'EXPOSE opens no port and may be out of date. Check which port your program listens on, and set targetPort to it.',
    callDnsDenied: 'Allow egress to port 53, over UDP and TCP.',
    callOwnPod: 'localhost is the pod itself. Call another pod by the name of its Service.',
    callDenied: 'If they should pass, add a rule for their labels and the pod’s port.',
    noAccount: 'Create it, or correct the subject’s name and namespace.',
    volumeUnused: 'To use that volume, create the claim with storageClassName: "{{offered}}", {{modes}} and at most {{size}}.',
    secretNewline: 'Programs read it as part of the value. Encode the value with echo -n.',
    secretPlainText:
      'Values under data are decoded from base64, so a program gets other bytes than you wrote. Put plain text under stringData.',
    passwordSpace:
      'The space is part of the password, so a server that has it without one refuses the login. Remove it, and then replace the pods. A file in an image also needs a new build.',
    processVariable: 'Set it under env, preferably from a Secret.',
    processPort: 'The containers of a pod share their ports. Configure the program for another one: containerPort does not change it.',
    processUser: 'Use an image that is built to run without root, or mount an emptyDir where the program writes.',
    processCapability: 'Add the capability for the call that its log names, or use an image that needs none.',
    processReadOnly: 'Mount an emptyDir where the program writes.',
    processUpstream: 'Correct the name, or create that Service. nginx resolves it when it starts.',
    processConfig: 'Correct that line, or mount the file where the program expects such content. The log gives the reason.',
    commandUnknown: 'Correct the name, or use an image that has it. Options for the image’s own program belong in args.',
    commandSplit: 'Write the whole script as one item.',
    lookupShortName: 'Look up the full name, {{meant}}.',
    scriptLineEnds:
      "Linux reads the extra character as part of each line. Save the script with LF, or run sed -i 's/\\r$//' {{file}} in its folder. Then make its ConfigMap again, or build its image with a new tag.",
    dataMount: 'The data is lost with the pod. Mount the volume at exactly {{meant}}.',
    diskNotEmpty:
      'minikube hides this. Add subPath to the mount, or set PostgreSQL’s PGDATA to a directory below it. The new directory starts empty.',
    diskOwnedByRoot: 'A new disk belongs to root, which minikube hides. Set fsGroup: {{user}} in the pod’s securityContext.',
    dataUnmounted: 'Add {{volume}} to the container’s volumeMounts, at {{meant}}.',
    dataOtherNode:
      'A hostPath is a different directory on each node. Keep the pod on {{other}} with a nodeSelector, or use a volume that follows the pod.',
    dataOldPassword:
      'The image reads it only while its data directory is empty. Change the password inside the database, or delete the volume and its data.',
    dataNotShared:
      'Service {{service}} sends each connection to one of them, so each has only a part. Run one replica, or set up the database’s own replication.',
    dataOneClaim: 'Run one replica. Another access mode does not help, because two servers cannot share a data directory.',
    dataLocked: 'Run one server for each volume. More replicas do not make a database highly available.',
    dataLockedByOldPod: 'A rolling update runs two servers at once. Set strategy.type to Recreate, so that the old pod stops first.',
    dataFormerPath: 'Mount the volume at {{meant}}, set PGDATA to a directory in it, or use the tag 17.',
    dataOlderVersion: 'A new major version needs pg_upgrade. Go back to the earlier tag, or delete the volume and its data.',
    mountOnFile: 'To replace one file, set subPath to its name in the volume.',
    mountAsDirectory: 'To mount only that file, set subPath to {{entry}}.',
    mountHides: 'Put the file in the volume, or mount single files with subPath.',
    mountHidesImage:
      'Mount the volume at a directory of its own. To replace one file, write its full path in mountPath, and its key in subPath.',
    mountReadOnly: 'Write to another volume, such as an emptyDir. ConfigMaps and Secrets are always mounted read-only.',
    mountMode: 'Set the volume’s defaultMode, for example to 0755 for a script.',
    mountKey: 'Name one of its keys, or add this one.',
    mountHostPath: 'A hostPath is on the pod’s node, not on your computer. Create it there, or use a ConfigMap or a claim.',
    nodeTopologyPrefix: 'Write the full key in topologyKey. The view shows only its last part.',
    nodeLabelPrefix: 'Write the full key. The view shows only its last part.',
    unknownNode: 'Write the name of one of these nodes, or remove the rule and let the scheduler choose.',
    volumeUnknownNode:
      'In its nodeAffinity, name the node that has the disk. That field cannot be changed, so delete the volume and its claim, and apply them again.',
    volumeUnknownZone:
      'In its nodeAffinity, name the zone that has the disk. That field cannot be changed, so delete the volume and its claim, and apply them again.',
    preferencePrefix: 'The preference has no effect until it has the full key. The view shows only its last part.',
    claimNeedsScheduler:
      'The claim’s class uses WaitForFirstConsumer. Replace nodeName with a nodeSelector for kubernetes.io/hostname, and recreate the pod.',
    claimInUse: 'Give each pod its own claim, or recreate the claim with an access mode that several pods can share.',
    containerStillRuns:
      'A pod completes when all its containers have ended. If {{container}} is only a helper, make it a sidecar: move it to initContainers, with restartPolicy: Always.',
    outdatedPod: 'The StatefulSet does not replace a pod that is not ready. Delete the pod, and it comes back from the new template.',
    nodeTopology: 'A topologyKey has to be a label of the nodes, such as kubernetes.io/hostname.',
    resourceNotOffered:
      'More CPU or memory would not help. A node offers a device once its device plugin runs, and huge pages once they are reserved. Check the spelling too.',
    daemonNodeFull: 'This pod can run only on {{node}}.',
    spreadCountsTainted: 'A cordoned or failed node has a taint too.',
    volumeElsewhere: 'The claim is bound, and its volume cannot move.',
    volumesApart:
      'One node must reach all of a pod’s volumes. A StorageClass with WaitForFirstConsumer creates new volumes where the pod goes.',
    spreadExceeded: 'The counts are pods per {{label}}. The scheduler never moves a running pod.',
    spreadAfterRollout: 'The rule counted the old pods per {{label}} while the new ones were placed.',
    spreadAfterSharedRollout:
      'The rule counts several workloads per {{label}}, and their old pods left only after the new ones were placed.',
    spreadAfterRemoval: 'The counts are pods per {{label}}. A spread rule applies only when a pod is placed.',
    placementTopology: 'This rule in {{rule}} has no effect here, because a topologyKey has to be a label of the nodes.',
    placementSelector: 'Give it a labelSelector that matches the pods that you mean. By default, it looks only in its own namespace.',
    placementNamespace: 'By default, a rule looks only in its own namespace. Beside its labelSelector, write namespaces: [{{namespace}}].',
    placementAnnotation: 'Only early versions of Kubernetes read this annotation. Write the same as the field {{field}} of the pod’s spec.',
    nodeNameSkipsTaint:
      'Only the scheduler obeys a NoSchedule taint such as {{taint}}. To respect it, replace nodeName with a nodeSelector.',
    taintFilterDisabled:
      'Nothing checks the taint {{taint}}. Enable TaintToleration in the scheduler’s configuration, and then replace the pods.',
    cordonTolerated:
      'For the scheduler, a cordon is the taint node.kubernetes.io/unschedulable. Give the toleration the key of the taint that you mean.',
    memoryUnrequested:
      'The scheduler counts requests, not use, so it may send more pods to {{node}}. Set resources.requests.memory to what the pod needs.',
    placementPreference: 'The preference has no effect here. Label a node, or change the label that the pod prefers.',
    predecessorPreempted: 'The pods of {{other}} have a higher priority.',
    requestFromLimit: 'The scheduler counts only requests, and a written one may be smaller than its limit.',
    requestFromLimitRange: 'The value is the LimitRange’s defaultRequest or, without that field, a copy of its default limit.',
    placementConditions:
      'One pod has to meet all conditions of a labelSelector. For “or”, list several values under one In, or write a rule for each.',
    termsAdmitEveryNode:
      'Each item of nodeSelectorTerms is an alternative. For “and”, put all conditions in the matchExpressions of one term.',
    termsAdmitExcludedNode:
      'Each item of nodeSelectorTerms is an alternative. For “and”, put all conditions in the matchExpressions of one term.',
    affinityNegated:
      'The rule asks for a place with any pod that its selector matches, whatever else runs there. To avoid certain pods, select them in podAntiAffinity, with In or Exists.',
    affinityGathers:
      'A required podAffinity that selects its own pods keeps them in one {{label}}. To separate them, remove it, or make it a podAntiAffinity.',
    antiAffinityNegated: 'That is right if they are to run alone. To separate the replicas, select their own label with In.',
    antiAffinityUnlabelled:
      'A node without {{label}} belongs to no domain, so it takes any number of them. Label every node, and then replace the pods.',
    spreadOmitsOwnPods: 'Give it a labelSelector that matches the labels of its own pod template.',
    spreadOneDomain:
      'It rules out the nodes without {{label}}, and the others all have the same value. Label the rest too, or spread by kubernetes.io/hostname to count each node. Then replace the pods.',
    tolerationRunsOut:
      'The pod stays only if the taint {{taint}} is removed in time. The scheduler ignores tolerationSeconds, so a replacement may go to the same node.',
    loopToleration:
      'The scheduler ignores tolerationSeconds, so the taint {{taint}} does not keep a replacement away. To let pods stay, remove tolerationSeconds. To keep them away, add a NoSchedule taint that they do not tolerate.',
    loopNodeName:
      'nodeName skips the scheduler’s checks, but not the kubelet’s. Remove it, and the scheduler looks for a node. With a nodeSelector for kubernetes.io/hostname, one pod waits as Pending until that node can take it.',
    loopRejected:
      'Remove the cause on the node. A pod that tolerates a pressure taint, as a DaemonSet’s does, passes the scheduler, but not the kubelet.',
    loopStorageLimit:
      'Have the program write less, raise the sizeLimit or the ephemeral-storage limit, or keep the files in a PersistentVolumeClaim.',
    loopDiskPressure:
      'Find out what fills the disks. If these pods do, have them write less, and set an ephemeral-storage limit to protect the other pods.',
    loopMemoryPressure:
      'The scheduler counts requests, not use, and pods that use more than they request are evicted first. Request the memory that they really use. If their use keeps growing, no request is enough, and the program has to be fixed.',
    nodeDiskPressure:
      'Its kubelet evicts pods until enough is free, and the condition ends five minutes after that. If space is still short, delete files on the node. An evicted pod does not start again, but its workload replaces it.',
    nodeMemoryPressure:
      'Pods that use more than they request are evicted first, so request what they really use, and fix a program whose use keeps growing. The condition ends five minutes after enough memory is free.',
    hostNetworkPort: 'With hostNetwork, each containerPort is also a hostPort, so a node has room for only one such pod.',
    runtimeClassLabel: 'A RuntimeClass adds its nodeSelector to every pod that names it.',
    nodeRepels: 'Anti-affinity works in both directions.',
    volumeProvisioner: 'Install that provisioner, or use a class of this cluster.',
    noSelector: 'Add a selector with the labels of its pods, or write an EndpointSlice for it.',
    endpointPort: 'Ports are matched by name. Give both the same one.',
    ingressSecret: 'Create it there. Until then, the controller presents its default certificate.',
    ruleVerb: 'The usual verbs are get, list, watch, create, update, patch and delete, in lower case.',
    ruleScope: 'Use a ClusterRole and a ClusterRoleBinding.',
    scaleTarget: 'Check the apiVersion, kind and name in scaleTargetRef, and the namespace.',
    scaleRequests: 'Utilization is a share of the requests. Set them in every container.',
    scaleVersion: 'Set the apiVersion of scaleTargetRef.',
    scaleAtMaximum:
      'More pods lower only a load that they share. For such a load, raise maxReplicas. If an idle pod uses this much, raise the target.',
    manifestIgnored: 'The kubelet’s log says what is wrong with the file.',
    manifestOverridden: 'The kubelet reads every file whose name does not begin with a dot. Move one of the two out of the folder.',
    probeMissing: 'The probe’s command runs inside the container, with only its programs and files.',
    probePortName: 'Give one of its ports that name, or write the number.',
    policyPods: 'Select the labels of the pods, not those of their Service or Deployment.',
    policyClosed: 'If clients should reach them, add an ingress rule for their labels.',
    commandIdle: 'Give it a command that keeps running, such as sleep 3600, and use kubectl exec.',
    policyPeer: 'The nearest value is {{meant}}.',
    policyNoDns: 'Allow egress to port 53, over UDP and TCP.',
    ingressRewrite: 'That part of the new path is always empty. Count the groups in parentheses from the left, starting at 1.',
    ingressPageFiles:
      'A rewrite does not change a page’s links. Give the application a host of its own with the path / and no rewrite, or make its links begin with {{path}}/. Then reload the page.',
    policyNamespace: 'It selects by label. To select by name, use the label kubernetes.io/metadata.name.',
    policyPort: 'A policy names the pod’s port, not the Service’s.',
    noHeadless: 'serviceName has to name a Service with clusterIP: None that selects these pods.',
    variableSyntax: 'Kubernetes itself expands only the form {{meant}}.',
    variableOrder: 'Move that variable higher up in env.',
    variableOfImage:
      'Rename it to {{meant}}. The image creates users and databases only in an empty data directory, so a volume that is already set up has to be replaced too.',
    variableOfSpring: 'Rename it to {{meant}}, unless your own settings or code read it.',
    accountUnused: 'If the role is for its pods, make the subject and the pod’s serviceAccountName agree.',
    accountRefused: 'Bind a role that allows it. A RoleBinding counts only in its own namespace.',
    selectorTooWide: 'Some requests go to the wrong program. Select a label that only the pods of {{meant}} have.',
    sharedLabel:
      'Give it a label of its own in its template, its selector and its Service’s selector. A workload’s selector cannot be updated, so delete the workload before you apply the file.',
    selectorOfOther: 'If it is meant for {{meant}}, select the label of those pods.',
    noReplicas: 'If it should answer, raise replicas.',
    processRootUser: 'That variable creates an ordinary user. Give it another name, or remove it and set only the root password.',
    schedulerName: 'Remove schedulerName, or add a profile with that name to the scheduler’s configuration.',
    noVolume:
      'Write a PersistentVolume of that class, or name a class that provisions one. A claim that names none relies on a default StorageClass.',
    noNamedVolume: 'Create a PersistentVolume of that name that fits the claim. None is provisioned for a claim with a volumeName.',
    commandRefused: 'The API server answers such a request with Forbidden. Bind a role that allows {{verb}} on {{resource}}.',
    unsimulatedProgram:
      'Your file may well be right. To go on here, remove it if it is an init container, and otherwise give it sleep 3600 and no probes. Try the real one on minikube or kind.',
    skippedStep:
      'Wheelhouse refused or replaced that step, which may well work on your computer. If you have done it in another way since, check the name {{missing}}.',
    unsimulatedVolume:
      'It needs that storage system on a real cluster too. To go on here, use a claim of the class standard, or an emptyDir.',
    unsimulatedProvisioner: 'A real cluster needs it installed too. To go on here, create the claim with the class standard.',
    unsimulatedWriter: 'That program’s role lets it create or change such objects, so your files may well be right.',
    unsimulatedController: 'To go on here, install the add-on for ingress-nginx, which is retired, and set ingressClassName to nginx.',
    standInProbes:
      'Wheelhouse neither runs this image nor asks a registry for its tag. The real program may fail these probes. To see one fail here, use nginx and a path that it lacks.',
    assumedRunning: 'A stand-in runs in its place. On a real cluster, a program that ends is restarted again and again.',
    assumedSuccess: 'Its work is not done here, and it may fail on a real cluster.',
    assumedProbe: 'The probe or hook depends on the real program, and may fail on a real cluster.',
    assumedFile: 'On a real cluster, check that the program writes to this very path.',
    assumedPages: 'Every page there is found here. A real server finds only those that the program has written.',
    assumedImageFile: 'Check the path in the real image, for example with docker run and ls.',
    unsimulated: 'The result on a real cluster may differ.',
  },
};
