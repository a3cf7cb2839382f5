// Messages between the runtime and a container's program that is simulated as a separate actor, such as CoreDNS.
import type { ActorId } from '../kernel/actor.ts';
import type { Variable } from './cri.ts';

/** The kinds of actor that run as the program of an image. */
export type ProgramKind = 'coredns' | 'dra-example-driver' | 'ingress-nginx' | 'kube-proxy' | 'nginx-gateway' | 'website-operator';

/** The arguments that a program actor is spawned with. */
export interface ProgramArgs {
  readonly containerId: string;
  readonly namespace: string;
  readonly pod: string;
  readonly args: readonly string[];
  /** The environment variables. */
  readonly variables: readonly Variable[];
  /** The image tag, which the program reports as its version. */
  readonly version: string;
  /** The pod's service account token; '' if there is none. */
  readonly token: string;
  /** The startup time, until the program has parsed its flags. */
  readonly startUs: number;
}

/** A node has one kube-proxy, so its id names no container. */
export const programId = (kind: ProgramKind, node: string, containerId: string): ActorId =>
  kind === 'kube-proxy' ? `${kind}/${node}` : `${kind}/${node}/${containerId.slice(0, 12)}`;

interface ProgramRef {
  readonly containerId: string;
}
/** The program reads a file in its container. */
export interface ReadFile extends ProgramRef {
  readonly type: 'read-file';
  readonly path: string;
}
export interface FileRead {
  readonly type: 'file-read';
  readonly path: string;
  /** The file's content, or undefined if it does not exist. */
  readonly text: string | undefined;
}
/** Lines for the container's log. */
export interface ProgramPrints extends ProgramRef {
  readonly type: 'program-prints';
  readonly lines: readonly string[];
}
/** Sets the endpoints that the program serves: the HTTP status by `port/path`. A non-HTTP port has the key `port/`. */
export interface ProgramServes extends ProgramRef {
  readonly type: 'program-serves';
  readonly answers: Answers;
}
export type Answers = Readonly<Record<string, number>>;
export interface ProgramExits extends ProgramRef {
  readonly type: 'program-exits';
  readonly exitCode: number;
}
export type FromProgram = ReadFile | ProgramPrints | ProgramServes | ProgramExits;
