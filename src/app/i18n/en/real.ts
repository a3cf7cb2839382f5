// Texts about real clusters: watching one, copying one into the simulator, and exporting to one.
export default {
  watch: {
    title: 'Real cluster',
    state: { loading: 'Loading…', live: 'Live · read-only', reconnecting: 'Reconnecting…' },
    lost: 'The cluster is not responding ({{problem}}). This is its last known state. Check that kubectl proxy is still running.',
    stopped: 'wheelhouse watch has stopped. This is the last known state. Start it again, and this page reconnects.',
    skipped: 'Skipped, because your account is forbidden to list them: {{kinds}}.',
    tryNamespace: 'If you have access to one namespace, add --namespace NAME to wheelhouse watch.',
    checkNamespace: 'Check that the namespace “{{namespace}}” exists and that your account may read it.',
    copy: 'Copy into the simulator',
    copyHint: 'Opens a snapshot that you can question and change. The real cluster is not affected.',
    explain: 'Why pending?',
    explainHint: 'Copies the cluster into the simulator and explains this pod there.',
    unscheduled: 'Pods without a node: {{count}}',
  },
  snapshot: {
    clusterName: 'Copy of {{source}}',
    open: 'Open kubectl output…',
    openHint: 'Copies a real cluster into the simulator, from the output of kubectl get nodes,all,pdb -A -o yaml.',
    realCluster: 'a real cluster',
    offer: '{{name}} is kubectl output from a cluster. It is now in the editor.',
    copying: 'Copying into the simulator…',
    done: 'Copied into the simulator. Nodes: {{nodes}}, pods: {{pods}}.',
    defaultNodes: 'There were no Nodes, so the pods were scheduled on three default nodes. Use kubectl get nodes,all,pdb -A -o yaml.',
    rescheduled: 'Pods scheduled again because their node was missing: {{count}}.',
    ignored: 'Kinds left out: {{kinds}}.',
    invalid: 'Invalid objects left out: {{count}}. The first is {{first}}',
    error: {
      syntax: '{{name}} could not be read at line {{line}}: {{detail}}. Save the output of kubectl get -o yaml again.',
      empty: '{{name}} has no objects that can be copied. Use kubectl get nodes,all,pdb -A -o yaml. {{detail}}',
      tooLarge: '{{name}} is too large to simulate ({{detail}}). Copy fewer namespaces.',
      unreadable: '{{name}} is not a text file of at most 64 MB. Save the output of kubectl get -o yaml.',
      notServed: 'The snapshot could not be loaded. Check that wheelhouse watch is still running.',
    },
  },
  export: {
    hint: 'Your objects as manifests, with a kind configuration that has the same nodes.',
    label: 'Take this to a real cluster',
    readme: {
      title: 'Run this cluster with kind',
      needs: 'You need Docker, kind and kubectl. Run these commands in this folder:',
      sharedClaims:
        'kind’s StorageClass standard refuses ReadWriteMany and ReadOnlyMany, so these claims would stay Pending: {{claims}}. Before you run the commands, edit {{file}}: set their accessModes to ReadWriteOnce, and remove any storageClassName. Pods that share a claim must then run on the same node.',
      watch: 'To see the real cluster in Wheelhouse:',
      differences:
        'Each kind node reports the CPU and memory of your whole machine. kind has no metrics-server and no load balancer, and it pulls images from real registries, so push your own images first.',
    },
  },
} as const;
