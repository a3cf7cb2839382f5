/** A rejected patch. `status` is the HTTP code; 500 is used for errors that the real server does not classify. */
export class PatchError extends Error {
  readonly status: 400 | 413 | 422 | 500;
  constructor(status: 400 | 413 | 422 | 500, message: string) {
    super(message);
    this.status = status;
  }
}
