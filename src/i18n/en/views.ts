export default {
  label: 'Views',
  name: { flow: 'Flow', apps: 'Apps', scheduling: 'Scheduling', node: 'Node' },
  hint: {
    flow: 'Which component does what',
    apps: 'Your objects and how they are connected',
    scheduling: 'How the scheduler chooses a node',
    node: 'The processes, namespaces and cgroups on one node',
  },
  bestSeenHere: 'The current step is best seen here',
  showSystemItem: 'Show system namespaces',
  hideSystemItem: 'Hide system namespaces',
  showSystem: 'System namespaces',
} as const;
