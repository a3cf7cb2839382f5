import { vi } from 'vitest';

/** A limit for what hangs. With Vitest's default of one second, a test would fail on a busy machine. */
const HANG_MS = 60_000;

/** Repeats a check until it passes. */
export const eventually = (check: () => void): Promise<void> => vi.waitFor(check, HANG_MS);
