/**
 * The only other site that the page may contact. The build, the servers and the terminal share it, because a site's owner switches
 * downloads off by removing it from the Content Security Policy, or replaces it there with a mirror.
 */
export const WEB_ORIGIN = 'https://raw.githubusercontent.com';
