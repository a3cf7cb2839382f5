// Messages between the runtime and a program that runs as an actor of its own beside its container, such as CoreDNS.
import type { ActorId } from '../kernel/actor.ts';
import type { Variable } from './cri.ts';

/** The actors that images bring along, by their kind. */
export type ProgramKind = 'coredns' | 'dra-example-driver' | 'ingress-nginx' | 'nginx-gateway';

/** What such an actor is spawned with. */
export interface ProgramArgs {
  readonly containerId: string;
  readonly namespace: string;
  readonly pod: string;
  readonly args: readonly string[];
  /** Its environment. */
  readonly variables: readonly Variable[];
  /** The tag of its image, which programs tell as their version. */
  readonly version: string;
  /** Of the pod's service account; '' if it has none. */
  readonly token: string;
  /** Until it has read its flags and can begin. */
  readonly startUs: number;
}

export const programId = (kind: ProgramKind, node: string, containerId: string): ActorId => `${kind}/${node}/${containerId.slice(0, 12)}`;

interface OfProgram {
  readonly containerId: string;
}
/** It reads a file of its container. */
export interface ReadFile extends OfProgram {
  readonly type: 'read-file';
  readonly path: string;
}
export interface FileRead {
  readonly type: 'file-read';
  readonly path: string;
  /** Undefined: there is no such file. */
  readonly text: string | undefined;
}
/** Lines for the container's log. */
export interface ProgramPrints extends OfProgram {
  readonly type: 'program-prints';
  readonly lines: readonly string[];
}
/** Where it listens from now on, and with which status it answers there: by `port/path`; a port that does not speak HTTP is `port/`. */
export interface ProgramServes extends OfProgram {
  readonly type: 'program-serves';
  readonly answers: Answers;
}
export type Answers = Readonly<Record<string, number>>;
export interface ProgramExits extends OfProgram {
  readonly type: 'program-exits';
  readonly exitCode: number;
}
export type FromProgram = ReadFile | ProgramPrints | ProgramServes | ProgramExits;
