// A worker that is created before the page's code has arrived waits for a signal, so that its download does not slow that of the page.

/** The end of such a worker's name. */
export const EARLY_SUFFIX = '-early';
export const DOWNLOAD_SIGNAL = 'download';
