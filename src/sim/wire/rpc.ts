// Base types of calls. A request id is unique per sender; the response repeats it, with `error` if the call failed.

/** A gRPC status. The kubelet prints it as `rpc error: code = … desc = …`, but omits that prefix for image pulls with code Unknown. */
export interface RpcError {
  readonly code: 'Unknown' | 'NotFound' | 'FailedPrecondition' | 'Internal' | 'DeadlineExceeded';
  readonly message: string;
}

export interface Request<T extends string> {
  readonly type: T;
  readonly requestId: number;
}
export interface Response<T extends string> {
  readonly type: T;
  readonly requestId: number;
  readonly error?: RpcError;
}
