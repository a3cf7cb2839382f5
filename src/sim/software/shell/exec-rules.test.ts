// The table was measured on Debian 12, with BusyBox 1.35.0 (`busybox sh`), dash 0.5.12 and bash 5.2.15. Each shell ran `-c SCRIPT` with
// `/bin/sleep 9` as PROGRAM. It has replaced itself if, 0.4 seconds later, /proc/PID/comm of the started process says `sleep`.
import { expect, test } from 'vitest';
import { pulledImage } from '#lib/catalog/images/registry.ts';
import { SHELL_PROCESS } from '../../linux/host.ts';
import { runCommand } from './shell.ts';

type Shell = 'ash' | 'dash' | 'bash';

/** A script, and the shells that replace themselves with its PROGRAM. */
const MEASURED: readonly (readonly [script: string, shells: readonly Shell[]])[] = [
  ['PROGRAM', ['ash', 'bash']],
  ['PROGRAM\n', ['bash']],
  ['\nPROGRAM', ['ash', 'bash']],
  ['PROGRAM;', ['ash', 'bash']],
  ['PROGRAM # comment', ['ash', 'bash']],
  ['PROGRAM\n\n', []],
  ['PROGRAM\n# comment\n', []],
  ['date\nPROGRAM', ['ash', 'bash']],
  ['date\nPROGRAM\n', ['bash']],
  ['date; PROGRAM', ['ash', 'bash']],
  ['date; PROGRAM\n', ['bash']],
  ['date;\nPROGRAM\n', ['bash']],
  ['date && PROGRAM', ['ash', 'bash']],
  ['date && PROGRAM\n', ['bash']],
  ['false || PROGRAM', ['ash', 'bash']],
  ['date && date; PROGRAM', ['ash', 'bash']],
  ['date; date && PROGRAM', ['ash']],
  ['date\ndate && PROGRAM\n', ['bash']],
  ['date\ndate; PROGRAM\n', ['bash']],
  ['PROGRAM; date', []],
  ['PROGRAM && date', []],
  ['PROGRAM | cat', []],
  ['PROGRAM & wait', []],
  ['sleep 1 & PROGRAM', ['ash']],
  ['sleep 1 &\nPROGRAM\n', ['bash']],
  ['PROGRAM > /dev/null', ['ash']],
  ['PROGRAM 2>&1', ['ash']],
  ['date; PROGRAM >/dev/null', ['ash']],
  ['A=1 PROGRAM', ['ash', 'bash']],
  ['set -e; PROGRAM', ['ash', 'bash']],
  ['set -e\nPROGRAM\n', ['bash']],
  ['exec PROGRAM', ['ash', 'dash', 'bash']],
  ['date\nexec PROGRAM\n', ['ash', 'dash', 'bash']],
  ['exec PROGRAM > /dev/null', ['ash', 'dash', 'bash']],
  ['(PROGRAM)', ['ash']],
  ['{ PROGRAM; }', ['ash']],
  ['if true; then PROGRAM; fi', ['ash']],
  ['if true; then exec PROGRAM; fi', ['ash', 'dash', 'bash']],
  ['if false; then :; else PROGRAM; fi', ['ash']],
  ['case a in a) PROGRAM;; esac', ['ash']],
  ['for i in 1; do PROGRAM; done', []],
  ['f() { PROGRAM; }; f', []],
  ["trap 'echo' EXIT; PROGRAM", []],
  ["trap 'echo' TERM; PROGRAM", []],
  ["trap 'echo' INT; PROGRAM", []],
  ['eval PROGRAM', []],
  ['command PROGRAM', ['ash', 'bash']],
  ['! PROGRAM', []],
  ['(date; PROGRAM)', ['ash']],
  ["trap '' INT; PROGRAM", ['ash', 'bash']],
  ["trap 'echo' INT; trap - INT; PROGRAM", ['bash']],
  ['date && date && PROGRAM', ['ash', 'bash']],
  ['date; date; PROGRAM', ['ash', 'bash']],
  ['date &&\n  PROGRAM\n', ['bash']],
  ['date; date &&\n  PROGRAM\n', []],
  ['if true\nthen\n  PROGRAM\nfi\n', []],
  ['if true\nthen\n  PROGRAM\nfi', ['ash']],
  ['PROGRAM\n# comment', []],
  ['PROGRAM\n ', []],
  ['env A=1 PROGRAM', ['ash', 'bash']],
  ['sleep 1 & date; PROGRAM', ['ash', 'bash']],
  ['for i in 1; do date; done; PROGRAM', ['ash', 'bash']],
  ['cat <<EOF\nx\nEOF\nPROGRAM\n', ['bash']],
];

const SHELLS: readonly (readonly [Shell, image: string, program: string])[] = [
  ['ash', 'alpine:3.20', 'sh'],
  ['dash', 'debian:12', 'sh'],
  ['bash', 'debian:12', 'bash'],
];

function replacesItself(name: string, program: string, script: string): boolean {
  const userland = { image: pulledImage(name), name, hasImageContents: true };
  const argv = [program, '-c', script.replace('PROGRAM', '/bin/sleep 9')];
  return runCommand(argv, { startUs: 0, listening: () => false, userland, record: { untilUs: 400_000 } }).firstProgram !== SHELL_PROCESS;
}

test.each(MEASURED)('%j takes the place of the shells %j', (script, shells) => {
  expect(SHELLS.filter(([, image, program]) => replacesItself(image, program, script)).map(([shell]) => shell)).toEqual(shells);
});
