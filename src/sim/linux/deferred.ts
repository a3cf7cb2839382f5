// The files of /proc and /sys.
export { kernelEntry } from './kernel-entries.ts';
