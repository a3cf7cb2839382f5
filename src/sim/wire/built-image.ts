// The contents of an image that a user has built.
import type { FileEvent } from './files.ts';

/** The result of one Dockerfile instruction. Its id also hashes all lower layers, except with `COPY --link`. */
export interface ImageLayer {
  readonly id: string;
  readonly createdBy: string;
  readonly createdUnixUs: number;
  readonly sizeBytes: number;
  /** Undefined for an instruction that only changes the configuration, such as ENV. */
  readonly files?: readonly FileEvent[];
  /** An unsimulated program ran in this layer, so the layer may contain unknown files. */
  readonly hasUnknownFiles?: boolean;
  /** Set if `docker commit` made it. */
  readonly commit?: { readonly author: string; readonly comment: string };
}

export interface ImageConfig {
  readonly env: readonly { readonly name: string; readonly value: string }[];
  readonly entrypoint: readonly string[];
  readonly cmd: readonly string[];
  readonly workingDir: string;
  readonly user: string;
  readonly ports: readonly number[];
  readonly labels: Readonly<Record<string, string>>;
  /**  MAINTAINER, SHELL, the VOLUME paths, the UDP ports, and the instructions of ONBUILD. */
  readonly author?: string;
  readonly shell?: readonly string[];
  readonly volumes?: readonly string[];
  readonly udpPorts?: readonly number[];
  readonly triggers?: readonly string[];
}

/** An image as layers on top of a public image. */
export interface BuiltImage {
  /** `sha256:…` */
  readonly id: string;
  /** The public image at the bottom, or `scratch`. */
  readonly base: string;
  readonly layers: readonly ImageLayer[];
  readonly config: ImageConfig;
  /** The image's command runs an unsimulated program, so a stand-in server runs instead. */
  readonly isStandIn: boolean;
}
