// Base types of calls. A request id is unique per sender; the response repeats it, with `error` if the call failed.

/** A gRPC status. The kubelet prints it as `rpc error: code = … desc = …`, but omits that prefix for image pulls with code Unknown. */
export interface RpcError {
  readonly code: 'Unknown' | 'NotFound' | 'FailedPrecondition' | 'Internal' | 'DeadlineExceeded';
  readonly message: string;
}

/** The pod and container for which a kubelet makes a call. Real calls imply them through ids and paths. Receivers ignore it. */
export interface CallSubject {
  /** `namespace/name` */
  readonly pod: string;
  readonly container?: string;
  readonly kind?: 'init' | 'sidecar' | 'container' | 'ephemeral';
  /** The container's index in its list in the pod spec. */
  readonly index?: number;
  readonly hasRunBefore?: boolean;
}

export interface Request<T extends string> {
  readonly type: T;
  readonly requestId: number;
  readonly subject?: CallSubject | undefined;
}
export interface Response<T extends string> {
  readonly type: T;
  readonly requestId: number;
  readonly error?: RpcError;
}
