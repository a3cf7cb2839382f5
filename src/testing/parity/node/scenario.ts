// Node scenarios: user commands, and the conditions to wait for between them.
import { readFileSync, readdirSync } from 'node:fs';
import { parseAllDocuments } from 'yaml';
import type { Where } from '../controllers/scenario.ts';

/** Exactly one of `apply`, `kubectl`, `until`, `sleep`, `ssh` and `power` must be set. */
export interface Step {
  /** Manifests for `kubectl apply -f`. */
  readonly apply?: string;
  /** A command line without `kubectl`. Single quotes group words. Its output is compared. */
  readonly kubectl?: string;
  /** The command's stdin, for `-i`. */
  readonly stdin?: string;
  /** Waits until a pod meets the conditions or, if none are given, until it is gone. */
  readonly until?: { readonly pod: string } & Where;
  readonly sleep?: number;
  /** A command on a machine: `node-2 systemctl stop kubelet`. */
  readonly ssh?: string;
  /** Powers a machine on or off: `node-2 off`. */
  readonly power?: string;
}

export interface Scenario {
  /** Also used as the namespace, so it may contain only letters, digits and dashes. */
  readonly name: string;
  readonly steps: readonly Step[];
  /** Omits pod states from the comparison. The pods only need to run, and other scenarios cover their startup. */
  readonly pods?: 'left out';
  /** Compares only command output, not pod states or events. */
  readonly isAboutOutput?: true;
  /**
   * Adds a second node, `node-2`, which the scenario may disrupt and whose states are also compared. It has the taint
   * `only=nodes:NoSchedule`.
   */
  readonly hasSecondNode?: true;
  /** The parts in which the simulator is known to differ (`pods app`, `kubectl logs app`), and why. */
  readonly differs?: { readonly parts: readonly string[]; readonly why: string };
}

export interface Output {
  readonly command: string;
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** A cluster's observed behaviour, without the values that vary between runs. */
export interface Recording {
  readonly outputs: readonly Output[];
  /** The states of each pod and of the second node. Each state lists only the facts that changed. */
  readonly pods: Readonly<Record<string, readonly (readonly string[])[]>>;
  /** Keyed by object, in order of first occurrence. */
  readonly events: Readonly<Record<string, readonly string[]>>;
}

const SCENARIOS = new URL('scenarios/', import.meta.url);

/** Loads all scenarios. Each file holds one topic. */
export function loadScenarios(): readonly Scenario[] {
  const files = readdirSync(SCENARIOS).filter((name) => name.endsWith('.yaml'));
  return files.sort().flatMap((name) => {
    const documents = parseAllDocuments(readFileSync(new URL(name, SCENARIOS), 'utf8'));
    return [...documents].map((document) => document.toJS() as Scenario);
  });
}

const RECORDINGS = new URL('recordings/', import.meta.url);
export const recordingOf = (name: string): URL => new URL(`${name}.json`, RECORDINGS);

export function readRecording(name: string): Recording {
  return JSON.parse(readFileSync(recordingOf(name), 'utf8')) as Recording;
}

/** Splits a command such as `exec app -- sh -c 'exit 3'` into words. */
export function words(command: string): readonly string[] {
  return [...command.matchAll(/'([^']*)'|\S+/g)].map(([whole, quoted]) => quoted ?? whole);
}
