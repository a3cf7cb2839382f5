export default {
  title: 'Terminal',
  clear: 'Clear',
  close: 'Close the terminal',
  width: 'Widen the terminal for tables, or restore its width',
  output: 'Terminal output',
  input: 'Command line',
  first: 'kubectl works here as in any terminal, on this page’s cluster. Type a command, or start with one of these:',
  stop: 'Stop',
  stopTitle: 'Interrupt this command, as Ctrl+C does',
  reads: 'This command reads what you type. Ctrl+D ends it.',
  fullScreen: 'Press q to leave this program.',
  seeEditor: 'The problem is shown under the file.',
  undone: 'undone',
  waiting: 'runs when the command above finishes',
  held: 'The cluster is paused. The command continues when you press Play.',
  play: 'Play',
  earlier: '{{count}} earlier lines are not shown. Pipe the output to head or grep, or redirect it to a file.',
  help: `kubectl talks to this page’s cluster. You can omit the word kubectl, or type k:

  get pods -o wide
  describe pod NAME
  apply -f FILE

A FILE is a tab in the editor: ls lists them, cat FILE prints one, vi FILE opens it, > FILE writes one, rm FILE closes it. A URL such as https://k8s.io/examples/pods/web.yaml refers to the tab web.yaml.

grep, head, tail, sort, uniq, wc, cut, tr, sed, awk, jq, base64 and xargs process a command’s output: get pods | grep web. watch repeats a command, and loops run several: for i in 1 2 3; do run web$i --image=nginx; done. sleep 30 lets time pass, and alias gives a command a shorter name.

curl connects from outside the cluster, to a node port or a Service’s external IP. curl -H Host:NAME http://ADDRESS sends a request to an Ingress.

docker builds, pushes and runs images on the first node that is on, with the editor’s files as its directory. docker help lists the commands.

ssh node-1 logs in to a node: browse its files, use systemctl and journalctl for the kubelet, and crictl for containers. exit brings you back.

Tab completes a word, the up arrow recalls earlier commands, Ctrl+C interrupts a command, Ctrl+L clears the screen.
`,
  edit: '{{name}} is open in the editor. Change it there, then apply it with Ctrl+Enter.',
  editSubresource:
    '{{name}} is open in the editor. Change it there, then send it with: kubectl replace --subresource {{subresource}} -f {{name}}',
  offline:
    'This terminal cannot download files. Open {{address}} in your browser, paste the text into the editor tab {{name}}, which is now open, and run the command again.',
  images: '{{name}}: Use docker to build and run images here.',
  listens: 'You can reach this port with curl in this terminal, but not from a browser.',
  minikube: {
    runs: 'This page’s cluster is already running: get nodes lists its nodes.',
    dashboard: 'Open the Dashboard tab above the view.',
    service: 'A browser cannot reach this cluster: use curl with this URL.',
    tunnel: 'No tunnel is needed: Services of type LoadBalancer get an external IP that curl can reach.',
    addon: 'Use “Add-ons” in the top bar’s ⋯ menu. It installs and removes them by applying their manifests, as on any cluster.',
    end: 'This cluster runs for as long as the page is open. Use “Reset” to start over.',
    other: 'minikube: Only ip, status, service, ssh and kubectl are supported here. This cluster does not need the other commands.',
  },
  unknown: '{{name}}: not found. This terminal has kubectl and a few utilities: type help',
  fromPod:
    '{{name}}: Services and pods are reached from a pod, as on most clusters. For example: run box --image=busybox --rm -it -- wget -qO- http://NAME',
  names:
    '{{name}}: Service names resolve only inside the cluster. For example: run box --image=busybox --rm -it -- nslookup kubernetes.default',
  keys: '{{name}}: Keys and certificates cannot be generated here, and this cluster does not require them. To impersonate another user: get pods --as=anna',
  folders: '{{name}}: All files are editor tabs, so there is no directory to change to. A file name can include a path: cat conf/a.yaml',
  nothingToRead: '{{name}}: There is no input to read. For example: get pods -o name | while read POD; do echo $POD; done',
  syntax:
    'This line cannot be parsed: unexpected “{{near}}”. Pipes, quotes, ;, &&, ||, > and $( ) work, and so do for, while, if, case and functions.',
  limit: {
    text: 'The command was stopped: a variable, file or pipe grew beyond 16 million characters. Check for a loop that never ends.',
    words: 'The command was stopped: the braces expand to more than 100,000 words. Use a shorter range.',
    depth: 'The command was stopped: it is nested more than 400 levels deep. Check for a function or alias that calls itself.',
    jobs: 'The command was stopped: it started more than 200 background jobs. Remove the & or use a shorter loop.',
  },
  past: 'The page is showing an earlier moment, so nothing new happens. Go to the latest moment to follow the cluster.',
  onlyReads: 'watch can only repeat read-only commands.',
};
