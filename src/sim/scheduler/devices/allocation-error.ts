// The error that ends an attempt to allocate devices.

/** Allocation failed. Code `Error` means that a claim or class is at fault, so no other node can succeed. */
export class AllocationError extends Error {
  override readonly name = 'AllocationError';
  readonly code: 'Error' | 'UnschedulableAndUnresolvable';

  constructor(message: string, code: AllocationError['code'] = 'Error') {
    super(message);
    this.code = code;
  }
}
