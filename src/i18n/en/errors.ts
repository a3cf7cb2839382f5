export default {
  panelTitle: 'The {{panel}} stopped working',
  panelWhat: 'It failed while rendering: {{message}}',
  panelDo: 'The rest of the page and the cluster are not affected. Try again; if the error returns, copy the details and report them.',
  retry: 'Try again',
  copyDetails: 'Copy details',
  notLoaded: 'This part of the page could not be loaded',
  notLoadedDo:
    'The connection may have failed, or the page may have been updated since you opened it. Your files and the session are kept.',
  close: 'Close',
  language: 'The Chinese translation could not be loaded, so the page stays in English.',
  pageTitle: 'The page stopped working',
  pageDo: 'Your files and session are saved in this browser. Reload the page to continue where you left off.',
  reload: 'Reload',
  sessionTitle: 'The control plane stopped.',
  sessionText: 'The simulator stopped with an error: {{message}}',
  sessionEnded: 'The browser stopped the simulator’s worker without giving a reason, often a sign of low memory. The session is saved.',
  sessionRestore: 'Restore the session',
  memory: {
    title: 'Paused at the memory budget',
    requested:
      'Your workloads ask for {{pods}} pods, which would need about {{estimate}} GiB. The budget is {{budget}} GiB. If you continue, this tab may become slow or crash.',
    used: 'The cluster now needs about {{estimate}} GiB and has reached its budget of {{budget}} GiB. If you continue, this tab may become slow or crash.',
    undo: 'Undo',
    continue: 'Continue',
  },
  world: {
    memoryBudget: 'The cluster has reached its memory budget. Press Play, then choose Undo or Continue.',
    notDownloaded: 'Part of the simulator could not be downloaded, so nothing was run. Check your connection, then try again.',
    workerDied: 'The control plane stopped: {{detail}}',
    crashed: 'The control plane stopped: {{detail}}',
    notOpen: 'The control plane is still starting. Try again in a moment.',
    noSuchNode: 'There is no such node at this moment.',
    noSuchComponent: 'The control plane has no such component.',
    nodeExists: 'A node with this name already exists.',
    podNotRunning: 'This pod is not on any node at this moment.',
    invalidConfiguration: 'This configuration is invalid, so the scheduler keeps its current one: {{detail}}',
    undone: 'The command was undone before it finished.',
    clientSeen: 'kubectl in the terminal has received a response: play or step to see what it did.',
    other: 'The control plane could not complete the action: {{detail}}',
  },
  replay: {
    diverged:
      'The simulator has changed since this session was saved, so the replay may differ. Check it, then share a new link if needed.',
    skipped:
      'The simulator has changed since this session was saved, so the replay may differ. Steps skipped because they no longer apply: {{skipped}}. Check the result, then share a new link if needed.',
    missed: 'Commands that no longer found their target: {{missed}}. The terminal shows their errors.',
    failed: 'This version cannot replay your saved session, so a new cluster is open. The session stays in My clusters.',
    linkFailed: 'This version cannot replay the session in this link. Your own session is open instead. Ask the sender for a new link.',
    copy: 'Copy its link',
    copyFailed: 'The browser did not allow copying. Allow this page to use the clipboard, then try again.',
  },
  link: {
    tooLarge: 'The session in this link is larger than 16 MiB, so it was not opened. Ask the sender for a shorter session.',
    broken: 'The session in this link cannot be read: it was truncated or altered. Your own session is open instead.',
    version:
      'The session in this link was created by a newer version of Wheelhouse. Reload the page to update. Your own session is open instead.',
  },
};
