/** The API server answers an unexpected exception with this text and status 500, as the real one does. It is always a bug of ours. */
export const SERVER_PANIC = 'This request caused apiserver to panic';
