export default {
  title: 'This is what you built',
  began: '“{{words}}” began as one pod. Now it has:',
  parts: {
    image: 'your own page, in the image {{image}}',
    replicas: 'a load balancer, with {{replicas}} replicas behind it',
    settings: 'a price that changes without a new image',
    release: 'releases that lose no visit',
    uploads: 'uploads that outlive their pod',
  },
  clusterName: 'My site',
  kept: 'It stays in My clusters, as “{{name}}”.',
  open: 'Keep playing with it',
  deeper: 'Go deeper',
  again: 'Play the night again',
  home: {
    open: 'Take your site home',
    explain: 'The same files run on a real cluster on your computer. You need Docker, kubectl, and kind or minikube.',
    unpack: 'Download the files, unpack them, and run these commands in their folder.',
    with: 'With {{tool}}',
    copy: 'Copy the commands for {{tool}}',
    visit:
      'Keep the last command running, and open {{address}}. It sends every visit to the same pod. This cluster has no load balancer to share them among the replicas.',
    context: 'Your current kubectl context stays as it is. To reach the site’s cluster, begin your own kubectl commands as these do.',
    download: 'Download the files',
  },
} as const;
