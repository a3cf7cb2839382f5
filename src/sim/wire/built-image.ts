// The contents of an image that a user has built.
import type { FileEvent } from './files.ts';

/** One Dockerfile instruction's result. Its id covers everything below it, so equal ids mean equal file systems. */
export interface ImageLayer {
  readonly id: string;
  readonly createdBy: string;
  readonly createdUnixUs: number;
  readonly sizeBytes: number;
  /** Undefined for an instruction that only changes the configuration, such as ENV. */
  readonly files?: readonly FileEvent[];
  /** A program that is not simulated ran in it, so it may hold any other file too. */
  readonly hasUnknownFiles?: boolean;
}

export interface ImageConfig {
  readonly env: readonly { readonly name: string; readonly value: string }[];
  readonly entrypoint: readonly string[];
  readonly cmd: readonly string[];
  readonly workingDir: string;
  readonly user: string;
  readonly ports: readonly number[];
  readonly labels: Readonly<Record<string, string>>;
}

/** An image as layers on top of a public image. */
export interface BuiltImage {
  /** `sha256:…` */
  readonly id: string;
  /** The public image at the bottom, or `scratch`. */
  readonly base: string;
  readonly layers: readonly ImageLayer[];
  readonly config: ImageConfig;
  /** Its own command runs a program that the simulator cannot, so a stand-in server takes its place. */
  readonly isStandIn: boolean;
}
