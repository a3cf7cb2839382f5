/** Something that the simulator cannot know about a container, and for which it has chosen what a working application would do. */
export type Assumption =
  /** A program that is not simulated keeps running, finishes without an error, or passes a probe that depends on it. */
  | { readonly kind: 'keepsRunning' | 'succeeds' | 'passesProbe'; readonly program: string }
  /** Such a program has written a file, or every page that is requested from a directory. */
  | { readonly kind: 'writesFile' | 'writesPages'; readonly program: string; readonly path: string }
  /** An image whose files are known only in part has a file. */
  | { readonly kind: 'imageHasFile'; readonly path: string }
  /** A well-known image has a tag that is not among its usual ones. */
  | { readonly kind: 'hasTag'; readonly image: string };
