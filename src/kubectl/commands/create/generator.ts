// Shared code for the `kubectl create KIND NAME` subcommands (models kubectl's pkg/cmd/create).
import type { JsonObject } from '../../../sim/api/generated/types.ts';
import { gvrOf } from '../../../sim/api/kind.ts';
import { createRequest } from '../../../sim/client/requests.ts';
import type { Command } from '../../command.ts';
import { KubectlError, isErrorResponse, serverError, usageError } from '../../errors.ts';
import { bool } from '../../flags.ts';
import { withTypedLastApplied } from '../../last-applied.ts';
import { mappingFor } from '../../mapping.ts';
import { dryRunOf, report } from '../../print.ts';
import type { Task } from '../../program.ts';
import { fetch, send } from '../../shell.ts';
import type { Shell } from '../../shell.ts';
import { VALIDATE, checkWriteFlags, withChangeCause, writeFlags, withWriteOptions } from '../../writes.ts';

/** A subcommand that makes an object from its name and flags. */
export interface Generator extends Omit<Command, 'run'> {
  /** The prefix for API server errors, for subcommands that wrap them. */
  readonly refused?: string;
  /** Builds the object. Throws if the command line is invalid. */
  make(name: string, shell: Shell): JsonObject | Task<JsonObject>;
}

/** The single NAME argument before `--`. */
export function nameOf({ words, dash }: Shell, command: string): string {
  const names = dash < 0 ? words : words.slice(0, dash);
  if (names.length !== 1) throw usageError(command, `exactly one NAME is required, got ${names.length}`);
  return names[0] ?? '';
}

export function generatorCommand(generator: Generator): Command {
  const { name, about, aliases = [], flags, refused } = generator;
  return {
    name,
    about,
    aliases,
    flags: [...flags, ...writeFlags('kubectl-create'), VALIDATE, bool('save-config')],
    *run(shell) {
      const given = nameOf(shell, name);
      checkWriteFlags(shell);
      if (given === '') throw new KubectlError('name must be specified');
      const made = generator.make(given, shell);
      report(
        shell,
        'created',
        yield* createGenerated(shell, Symbol.iterator in made ? yield* made as Task<JsonObject> : made, { refused }),
        true,
      );
    },
  };
}

interface CreateOptions {
  readonly refused?: string | undefined;
  /** Some subcommands only set the object's namespace in a client dry run. */
  readonly isNamespaceLate?: boolean;
}

/** Creates a generated object, unless this is a client dry run. Returns the resulting object. */
export function* createGenerated(
  shell: Shell,
  object: JsonObject,
  { refused, isNamespaceLate = false }: CreateOptions = {},
): Task<JsonObject> {
  const {
    apiVersion,
    kind: kindName,
    metadata,
  } = object as { readonly apiVersion: string; readonly kind: string; readonly metadata: { readonly name: string } };
  const kind = mappingFor(apiVersion, kindName, []);
  if (!kind) throw new KubectlError(`no matches for kind "${kindName}" in version "${apiVersion}"`);
  const namespace = kind.namespaced ? shell.namespace : '';
  // The object only gets a namespace if one was given explicitly.
  const isHere = dryRunOf(shell) === 'client';
  const named =
    kind.namespaced && shell.isNamespaceGiven && (isHere || !isNamespaceLate)
      ? { ...object, metadata: { ...metadata, namespace } }
      : object;
  const full = withChangeCause(shell, shell.flags.on('save-config') ? withTypedLastApplied(named) : named);
  if (isHere) return full;
  const request = withWriteOptions(shell, createRequest(gvrOf(kind), full, namespace));
  if (refused === undefined) return yield* fetch(shell, request);
  const response = yield* send(shell, request);
  if (isErrorResponse(response)) throw new KubectlError(`${refused} ${serverError(response).message}`);
  return response.body as JsonObject;
}
