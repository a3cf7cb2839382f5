export default {
  newRelease: 'A new version of Wheelhouse is ready. Reloading keeps your work.',
  missingChunk: 'Part of the page could not be loaded. Check your connection, then reload. Your work is kept.',
  reload: 'Reload',
  later: 'Later',
};
