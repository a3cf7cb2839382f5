// A plugin's result (framework.Status). Success is `undefined`, to avoid allocation; statuses with fixed text are shared constants.

export type Code = 'Success' | 'Error' | 'Unschedulable' | 'UnschedulableAndUnresolvable' | 'Wait' | 'Skip' | 'Pending';

export interface Status {
  readonly code: Code;
  readonly reasons: readonly string[];
  /** The plugin that returned the status. */
  readonly plugin: string;
}

export function status(plugin: string, code: Code, ...reasons: readonly string[]): Status {
  return { code, reasons, plugin };
}

/** A rejection that preemption or a cluster event may resolve. */
export function unschedulable(plugin: string, ...reasons: readonly string[]): Status {
  return { code: 'Unschedulable', reasons, plugin };
}

/** A rejection that preemption cannot resolve. */
export function unresolvable(plugin: string, ...reasons: readonly string[]): Status {
  return { code: 'UnschedulableAndUnresolvable', reasons, plugin };
}

export function isRejected(s: Status): boolean {
  return s.code === 'Unschedulable' || s.code === 'UnschedulableAndUnresolvable' || s.code === 'Pending';
}

/** Status.Message: the reasons joined. */
export function messageOf(s: Status | undefined): string {
  return s === undefined ? '' : s.reasons.join(', ');
}
