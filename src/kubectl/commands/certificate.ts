// kubectl certificate approve and deny (models kubectl's pkg/cmd/certificates).
import { formatTime } from '../../base/time.ts';
import type { JsonObject } from '../../sim/api/generated/types.ts';
import { gvrOf } from '../../sim/api/kind.ts';
import type { ApiObject } from '../../sim/api/meta.ts';
import { getRequest, updateRequest } from '../../sim/client/requests.ts';
import type { Command } from '../command.ts';
import { KubectlError, isErrorResponse, serverError } from '../errors.ts';
import { FILE_FLAGS, hasFiles } from '../files.ts';
import { bool } from '../flags.ts';
import { OUTPUT_FLAGS, requirePrinter, printResult } from '../print.ts';
import type { Task } from '../program.ts';
import type { Item } from '../resources.ts';
import { visit } from '../selection.ts';
import { fetch, send } from '../shell.ts';
import type { Shell } from '../shell.ts';

type Decision = 'Approved' | 'Denied';
interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
  readonly lastUpdateTime?: string;
}

const MAX_CONFLICTS = 10;

const decisionCommand = (verb: 'approve' | 'deny', decision: Decision): Command => ({
  name: `certificate ${verb}`,
  about: `${verb === 'approve' ? 'Approve' : 'Deny'} a certificate signing request.`,
  flags: [...FILE_FLAGS, ...OUTPUT_FLAGS, bool('force')],
  *run(shell) {
    requirePrinter(shell);
    if (shell.words.length === 0 && !hasFiles(shell))
      throw new KubectlError('one or more CSRs must be specified as <name> or -f <filename>');
    const count = yield* visit(
      shell,
      shell.words.map((word) => (word.includes('/') ? word : `certificatesigningrequests/${word}`)),
      { latest: true },
      (item) => decide(shell, item, verb, decision),
    );
    if (count === 0 && shell.errors.length === 0) shell.print('No resources found');
  },
});

function* decide(shell: Shell, item: Item, verb: 'approve' | 'deny', decision: Decision): Task {
  if (item.kind.kind !== 'CertificateSigningRequest')
    throw new KubectlError(
      `can only handle CertificateSigningRequest.certificates.k8s.io objects, got ${item.kind.kind}${item.kind.group === '' ? '' : `.${item.kind.group}`}`,
    );
  for (let i = 0; ; i++) {
    const request = yield* fetch<ApiObject & { readonly status?: JsonObject }>(shell, getRequest(gvrOf(item.kind), '', item.name));
    const conditions = (request.status?.['conditions'] ?? []) as unknown as readonly Condition[];
    const opposite = conditions.find(({ type }) => type === (decision === 'Approved' ? 'Denied' : 'Approved'));
    if (opposite) throw new KubectlError(`certificate signing request ${JSON.stringify(item.name)} is already ${opposite.type}`);
    const isDecided = conditions.some(({ type }) => type === decision);
    if (isDecided && !shell.flags.on('force')) break;
    const condition: Condition = {
      type: decision,
      status: 'True',
      reason: decision === 'Approved' ? 'KubectlApprove' : 'KubectlDeny',
      message: `This CSR was ${decision.toLowerCase()} by kubectl certificate ${verb}.`,
      lastUpdateTime: formatTime(shell.unixUs),
    };
    const next = isDecided ? request : { ...request, status: { ...request.status, conditions: [...conditions, condition] } };
    const response = yield* send(shell, updateRequest(gvrOf(item.kind), next as ApiObject, 'approval'));
    if (!isErrorResponse(response)) break;
    if (response.code !== 409 || i >= MAX_CONFLICTS) throw serverError(response);
  }
  printResult(shell, decision.toLowerCase(), item.object);
}

export const approve = decisionCommand('approve', 'Approved');
export const deny = decisionCommand('deny', 'Denied');
