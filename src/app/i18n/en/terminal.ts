export default {
  title: 'Terminal',
  clear: 'Clear',
  close: 'Close the terminal',
  width: 'Widen the terminal for tables, or restore its width',
  output: 'Terminal output',
  input: 'Command line',
  examples: 'Examples',
  first: 'kubectl works here as in any terminal, on this page’s cluster. Type a command, or start with one of these:',
  stop: 'Stop',
  stopTitle: 'Interrupt this command, as Ctrl+C does',
  reads: 'This command reads what you type. Ctrl+D ends it.',
  fullScreen: 'Press q to leave this program.',
  pane: { enter: 'Move to a pane', leave: 'Move back to the terminal', mark: 'goes on in its pane' },
  fix: 'Fix',
  fixTitle: 'Puts the corrected command at the prompt, without running it',
  showAll: 'Show all',
  undone: 'undone',
  byOthers: 'run by somebody else',
  waiting: 'runs when the command above finishes',
  held: 'The cluster is paused. The command continues when you press Play.',
  play: 'Play',
  earlier: '{{count}} earlier lines are not shown. Pipe the output to head or grep, or redirect it to a file.',
  help: `kubectl talks to this page’s cluster. You can omit the word kubectl, or type k:

  get pods -o wide
  describe pod NAME
  apply -f FILE

A FILE is a tab in the editor: ls lists them, cat FILE prints one, vi FILE opens it, > FILE writes one, rm FILE closes it. mkdir, cd, cp, mv and diff work on them, and sh FILE or source FILE runs a script. If you allow it, -f URL, curl -O URL and wget URL download a file from k8s.io/examples or GitHub into a tab.

grep, head, tail, sort, uniq, wc, cut, tr, sed, awk, jq, base64 and xargs process a command’s output: get pods | grep web. watch repeats a command, and loops run several: for i in 1 2 3; do run web$i --image=nginx; done. sleep 30 lets time pass, and alias gives a command a shorter name.

curl and wget connect from outside the cluster, to a node port or a Service’s external IP. curl -H Host:NAME http://ADDRESS sends a request to an Ingress.

helm installs, upgrades and rolls back charts. helm create NAME writes one, and helm --help lists the commands.

docker builds, pushes and runs images on the first node that is on, with the editor’s files as its directory. docker help lists the commands. minikube image load IMAGE or kind load docker-image IMAGE copies an image to the nodes, and minikube addons enable ingress installs ingress-nginx, an ingress controller that is retired.

ssh node-1 logs in to a node: browse its files, use systemctl and journalctl for the kubelet, and crictl for containers. exit brings you back.

Tab completes a word, the up arrow recalls earlier commands, Ctrl+C interrupts a command, Ctrl+L clears the screen.
`,
  edit: '{{name}} is open in the editor. Change it there, then save it with Ctrl+Enter.',
  editNew: '{{name}} is open in the editor, and nothing has been created yet. Change it there, then apply it with Ctrl+Enter.',
  noDownload: 'A command from this lesson cannot download {{address}}. To run it anyway, type it yourself.',
  downloads: {
    allow: 'Files from GitHub are downloaded without asking.',
    deny: 'Files from GitHub are never downloaded.',
    forget: 'Ask each time',
  },
  listens: 'You can reach this port with curl in this terminal or with the Browser beside it, but not from outside this page.',
  minikube: {
    runs: '{{name}} is not simulated, and its options have no effect. This page’s cluster is already running: get nodes lists its nodes.',
    context: 'The context {{context}} now refers to this same cluster.',
    dashboard: '{{name}} is not simulated. Open the Dashboard tab above the view.',
    service: 'Open in browser: click the address.',
    noNodePort: 'minikube service: This Service has no node port. Give it the type NodePort, or use kubectl port-forward.',
    tunnel: 'No tunnel is needed: Services of type LoadBalancer get an external IP that curl can reach.',
    addon:
      'Of {{name}}, only enable and disable are simulated, for ingress, dashboard, metrics-server, default-storageclass and storage-provisioner. For others, use “Add-ons” in the top bar’s ⋯ menu, which installs and removes them by applying their manifests.',
    end: '{{name}} is not simulated. This cluster runs for as long as the page is open. Use “Reset” to start over.',
    images:
      'This use of {{name}} is not simulated. Build an image into the cluster with minikube image build -t app:v1 . or load one with minikube image load app:v1 or kind load docker-image app:v1',
    nodeUsage: 'minikube node add only adds a worker here, and takes no options. For other nodes, click Nodes in the top bar.',
    dashes: 'minikube takes the flags before -- for its own. Put -- after the word kubectl, as in minikube kubectl -- get pods -A',
    fixedNodes: 'This lesson does not let you add nodes.',
    buildUsage: 'minikube image build needs a tag and a directory here: minikube image build -t app:v1 .',
    other:
      '{{name}} is not simulated. minikube has ip, status, service NAME, image load, image build, docker-env, addons enable, node add, ssh and kubectl here; use kubectl for the rest.',
  },
  missing: {
    node: '{{name}} is not simulated in this terminal, which is outside the cluster. It belongs on a node. Log in to one, as with ssh {{node}}',
    top: '{{name}} is not simulated in this terminal. For a node’s processes, log in with ssh {{node}} and run top. For the cluster: kubectl top nodes',
    packages:
      '{{name}} is not simulated in this terminal, which already has kubectl, helm and docker. To install packages on a node, log in with ssh {{node}}',
    clients:
      '{{name}} is not simulated. Use kubectl, or connect the real program through the bridge: start Wheelhouse on your computer with npm start or wheelhouse, and use the server http://127.0.0.1:PORT/cluster, with the port of that page.',
    contexts: '{{name}} is not simulated. Use kubectl config use-context NAME, or kubectl config set-context --current --namespace=NAME',
    cloud:
      '{{name}} is not simulated, because it needs an account with a cloud provider. To deploy an image here, use docker push and kubectl create deployment.',
    clusters: '{{name}} is not simulated. This page’s cluster takes the place of the one that it would manage: get nodes lists its nodes.',
    git: '{{name}} is not simulated. Download the repository with your browser and open its files in the editor, or apply a file by its URL: kubectl apply -f URL',
    keys: '{{name}} is not simulated. Make keys and certificates on your computer and paste them into tabs. To act as another user: get pods --as=anna',
    languages:
      '{{name}} is not simulated in this terminal. Put the program in an image with a Dockerfile and docker build. To process text, use jq, sed or awk.',
    yq: '{{name}} is not simulated. Use kubectl with -o jsonpath, or -o json | jq. To change a file, use sed or the editor.',
    envsubst:
      '{{name}} is not simulated. A here-document fills in variables: kubectl apply -f - <<EOF. So does sed "s/\\$NAME/$NAME/g" FILE',
    images: '{{name}} is not simulated. Use docker to build and run images here.',
    http: '{{name}} is not simulated. Send requests with curl or wget, and many of them with a loop: for i in $(seq 20); do curl -s URL; done',
    network:
      '{{name}} is not simulated in this terminal. Try an address with curl, or from a pod: kubectl run box --image=busybox --rm -it -- sh',
    names:
      '{{name}} is not simulated in this terminal, and Service names resolve only inside the cluster. For example: kubectl run box --image=busybox --rm -it -- nslookup kubernetes.default',
    databases: '{{name}} is not simulated in this terminal. Run the client in the database’s pod: kubectl exec -it POD -- {{name}}',
    copies:
      '{{name}} is not simulated. Copy a file to a node with ssh {{node}} "cat > PATH" < FILE, and from it with ssh {{node}} cat PATH > FILE',
    jobs: '{{name}} is not simulated in this terminal. End a command with Ctrl+C or its Stop button. For a node’s processes, log in with ssh {{node}}',
    pagers: '{{name}} is not simulated. Leave it out and scroll the terminal, or use cat, head or grep.',
    other: '{{name}} is not simulated, or the name is misspelt. Type help to see what this terminal has.',
  },
  kustomize: 'This kustomize command is not simulated. Use kustomize build, and change kustomization.yaml in the editor.',
  option: '{{name}}: The option {{option}} is not simulated. These are: {{known}}',
  noOptions: '{{name}}: The option {{option}} is not simulated. Leave it out.',
  noEffect: '{{name}}: The option {{option}} is not simulated, and has no effect.',
  modes: 'chmod: Only the permission to execute is kept. Read and write permissions are not simulated.',
  inShell:
    '{{name}}: A second interactive shell is not simulated. Type your commands here, or get a root shell on a node with ssh {{node}}',
  nodeFile: 'This terminal has only the editor’s files. For a node’s files, log in to that node, as with ssh {{node}}',
  dockerConfig: 'The file that docker login writes is not simulated. Use kubectl create secret docker-registry instead.',
  kubeconfigFile:
    'Changing this file directly is not simulated, so kubectl keeps its settings for this cluster. Use kubectl config, or write another file and run export KUBECONFIG=FILE',
  folders:
    'kubectl reads only the files directly in this directory, not those in {{folder}}/. Add -R to include them. For a project’s own commands, go there first: cd {{folder}}',
  needsCd: '{{path}} is not in this directory, but in {{folder}}. Go there first: cd {{folder}}',
  skippedBuild: '{{name}} is skipped, because Wheelhouse compiles nothing. Go on: docker build accepts that its output is missing.',
  skippedMake:
    'make is skipped, and docker build accepts that its output is missing. If the Makefile runs docker, kubectl or helm, type those commands yourself.',
  internet:
    '{{name}}: The internet is not simulated, and no Ingress of this cluster has the host {{host}}. This terminal already has kubectl, helm and docker. It can download only text files from k8s.io/examples and GitHub; paste any other into the editor.',
  notInHosts:
    '{{host}} is not in this terminal’s /etc/hosts. Add it with the address that kubectl get ingress shows: echo "ADDRESS {{host}}" | sudo tee -a /etc/hosts',
  hostsAddress:
    '/etc/hosts gives {{host}} the address {{address}}, which does not lead to this cluster. Replace it with the one that kubectl get ingress or minikube ip shows.',
  fromPod:
    '{{name}}: Services and pods are reached from a pod, as on most clusters. For example: kubectl run box --image=busybox --rm -it -- wget -qO- http://NAME',
  fromNode: 'A node reaches their addresses too: ssh {{node}} {{name}} ADDRESS',
  course: {
    noSuchNode: 'The nodes here are {{nodes}}.',
    rename: 'Rename them as your course does: {{renames}}?',
    add: 'Add {{nodes}}?',
    prompt: 'Was this written for a shell on a node? The prompt can move to {{node}}, from where curl reaches pods and Services.',
    keeps: 'Your work stays, and your commands are replayed.',
    adopt: 'Adopt',
    adoptTitle: 'Changes this cluster to match your course. Links and saved clusters keep the change.',
    table: 'Nodes…',
    adopted: 'The cluster now matches your course, and your commands were replayed on it.',
    copyName: 'Before the cluster was adapted',
  },
  nothingToRead: '{{name}}: There is no input to read. For example: get pods -o name | while read POD; do echo $POD; done',
  syntaxInTask: 'Syntax error near “{{near}}”.',
  syntax:
    'This line cannot be parsed: unexpected “{{near}}”. Pipes, quotes, ;, &&, ||, > and $( ) work, and so do for, while, if, case and functions.',
  limit: {
    text: 'The command was stopped: a variable, file or pipe grew beyond 16 million characters. Check for a loop that never ends.',
    words: 'The command was stopped: the braces expand to more than 100,000 words. Use a shorter range.',
    depth: 'The command was stopped: it is nested more than 400 levels deep. Check for a function or alias that calls itself.',
    jobs: 'The command was stopped: it started more than 200 background jobs. Remove the & or use a shorter loop.',
    time: 'The command was stopped before the simulation had answered it. You can run the next one.',
  },
  past: 'The page is showing an earlier moment, so nothing new happens. Go to the latest moment to follow the cluster.',
  onlyReads: 'watch can only repeat read-only commands.',
};
