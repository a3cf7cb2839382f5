// The user's position in the plain text area, which the full editor takes over.

export interface PlainView {
  readonly fileId: string;
  readonly start: number;
  readonly end: number;
  readonly scrollTop: number;
  readonly focused: boolean;
}

let left: PlainView | undefined;

export function leavePlainView(view: PlainView): void {
  left = view;
}

/** Returns and clears the saved position, if it belongs to this file. */
export function takePlainView(fileId: string): PlainView | undefined {
  const view = left?.fileId === fileId ? left : undefined;
  left = undefined;
  return view;
}
