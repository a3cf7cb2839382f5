// Changes the page's address without loading the page again.

/** The page was opened from a disk, so its address is of no use to anyone else. */
export const isOnDisk: boolean = globalThis.location?.protocol === 'file:';

type AddressEdit = (address: URL) => void;

/** The edits that wait for `releaseAddress`; undefined unless the address is held. */
let heldEdits: AddressEdit[] | undefined;

/** Never throws. A browser may refuse the change, as Safari does after 100 in a short time, and the page works without it. */
export function editAddress(edit: AddressEdit): void {
  const address = new URL(globalThis.location.href);
  edit(address);
  try {
    if (address.href !== globalThis.location.href) globalThis.history.replaceState(globalThis.history.state, '', address);
  } catch {
    // The address stays as it was.
  }
}

/** Edits the part of the address that says which cluster or lesson to open. While the address is held, the edit waits. */
export function editClusterAddress(edit: AddressEdit): void {
  if (heldEdits) heldEdits.push(edit);
  else editAddress(edit);
}

/** Keeps the link that the address has now, so that a reload opens it again. */
export function holdAddress(): void {
  heldEdits = [];
}

/** Returns the address with the waiting edits applied. */
export function releasedAddress(): URL {
  const address = new URL(globalThis.location.href);
  for (const edit of heldEdits ?? []) edit(address);
  return address;
}

export function releaseAddress(): void {
  const { href } = releasedAddress();
  heldEdits = undefined;
  editAddress((address) => {
    address.href = href;
  });
}

/** Goes to another address in a new entry of the history, so that Back returns. Like `editAddress`, it never throws. */
export function pushAddress(address: URL): void {
  try {
    if (address.href !== globalThis.location.href) globalThis.history.pushState(null, '', address);
  } catch {
    // The address stays as it was.
  }
}
