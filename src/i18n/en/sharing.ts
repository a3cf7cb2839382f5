export default {
  embed: {
    title: 'Embed in slides or a course page',
    explain: 'The embed shows this view at this moment, with its caption and playback controls. It saves nothing.',
    also: 'Also show',
    panel: { tabs: 'Other views', editor: 'Editor', terminal: 'Terminal' },
    snippet: 'HTML snippet',
    frameTitle: 'A Kubernetes cluster in Wheelhouse',
  },
  export: {
    title: 'Save a picture or a video',
    png: 'Save this view as PNG',
    video: 'Save as video',
    chapter: 'Chapter',
    noChapters: 'A video shows one chapter. Apply a file or run a command first.',
    recording: 'Recording step {{step}}. Keep this tab in front.',
    cancel: 'Stop recording',
    saved: 'Saved {{name}}',
    failed: 'Nothing was saved: {{reason}}',
    noView: 'the view is not on screen.',
    noEncoder: 'this browser cannot encode video here. Open the page over https or from localhost, in a current browser.',
    noSteps: 'this chapter has no steps to show.',
  },
};
