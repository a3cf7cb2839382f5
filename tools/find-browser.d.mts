/** Returns the path of a Chromium that runs; throws with advice if there is none and none can be had. */
export function findBrowser(): Promise<string>;
export function browserCandidates(platform: NodeJS.Platform, env: NodeJS.ProcessEnv): string[];
export function isUsableBrowser(path: string | undefined, platform: NodeJS.Platform): boolean;
export function preferHeadlessShell(browser: string): string;
