export default {
  title: 'Examples',
  explain: 'Each example shows one idea. Your own files and your cluster are kept.',
  open: { file: 'Open as a file', cluster: 'Open in a new cluster' },
  kind: { file: 'File', cluster: 'New cluster' },
  clusterName: 'Example: {{title}}',
  unknown: 'There is no example “{{id}}”. Choose one under Examples, in the editor’s + menu.',
  subjects: {
    basics: 'First steps',
    networking: 'Services and networking',
    health: 'Health and failures',
    storage: 'Configuration and storage',
    workloads: 'Workloads',
    scheduling: 'Scheduling',
    api: 'The API server',
  },
} as const;
