import { expect, test } from 'vitest';
import { fenced, readSheetLines } from '#testing/sheets/reading.ts';
import { type Place, placeOf } from './places.ts';

const EXEC = 'kubectl exec -it web -- sh';

/** Returns the place of the sheet's last command but `skipped`, while the shell of its first is open. */
function placeOfLast(lines: readonly string[], skipped = 0): Place | undefined {
  const sheet = readSheetLines(lines);
  const commands = sheet.steps.filter((step) => step.kind === 'command');
  const step = commands.at(-1 - skipped);
  return step && placeOf(sheet, step, commands[0]);
}

test.each([
  ['has the first prompt again, after the shell’s', [fenced('', `$ ${EXEC}`, '/ # ls', '$ curl localhost:8080')]],
  ['has the machine’s prompt in another folder', [fenced('', `root@master:~# ${EXEC}`, 'root@master:/data# ls')]],
  ['runs a program of the workstation', [fenced('bash', EXEC, 'ls', 'docker ps')]],
  ['follows a sentence about another terminal', [fenced('bash', EXEC), 'In a second terminal:', fenced('bash', 'curl localhost')]],
  ['follows a Chinese comment about leaving', [fenced('bash', EXEC, '# 退出容器后访问', 'curl localhost')]],
  ['stands under the next heading', [fenced('bash', EXEC), '## Clean up', fenced('bash', 'rm -r lab')]],
])('a line goes to the user’s own prompt if it %s', (_, lines) => {
  expect(placeOfLast(lines)).toBe('prompt');
});

test.each([
  ['has a prompt of its own', [fenced('', `$ ${EXEC}`), '## Look', fenced('', 'root@web:/# kubectl get pods')], 0],
  ['follows in the same section', [fenced('bash', EXEC), 'Look around:', fenced('bash', 'ls')], 0],
  ['comes before an exit', [fenced('bash', EXEC), '## Look', fenced('bash', 'ls', 'exit')], 1],
  ['runs docker on a node', [fenced('bash', 'ssh node-1', 'docker ps')], 0],
])('a line goes into the open shell if it %s', (_, lines, skipped) => {
  expect(placeOfLast(lines, skipped)).toBe('shell');
});
