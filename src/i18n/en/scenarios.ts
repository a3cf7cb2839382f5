export default {
  menu: 'Scenarios',
  title: 'Watch the scheduler choose a node',
  text: 'Apply a pod of your own, or pick a scenario. Each opens in a new cluster; yours stays in My clusters.',
  clusterName: 'Scenario: {{title}}',
  unknown: 'There is no scenario “{{id}}”. Choose one under Scenarios in the Scheduling view.',
  list: {
    'resources': { title: 'Requests', about: 'Which node has enough CPU and memory?' },
    'taints': { title: 'Taints', about: 'Three tainted nodes and one toleration.' },
    'node-affinity': { title: 'Node affinity', about: 'One label is required, another preferred.' },
    'pod-affinity': { title: 'Pod affinity', about: 'A web server must run next to its cache.' },
    'anti-affinity': { title: 'Anti-affinity', about: 'No two replicas may share a node.' },
    'spread': { title: 'Topology spread', about: 'Replicas stay balanced across zones.' },
    'volumes': { title: 'Volumes', about: 'A pod must run where its disk is.' },
    'preemption': { title: 'Preemption', about: 'An important pod arrives in a full cluster.' },
    'pending': { title: 'A pending pod', about: 'Each node is rejected for another reason.' },
    'bin-packing': { title: 'Bin packing', about: 'The scheduler is set to fill nodes up.' },
  },
} as const;
