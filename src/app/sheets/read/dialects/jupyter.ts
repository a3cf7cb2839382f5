// A notebook that is exported as Markdown has its commands in Python cells: after `!`, or below `%%bash`.
import { type Source, type SourceLine, fence, findLine, isBlank } from '../source.ts';

const PYTHON_CELL = /^(?:`{3,}|~{3,}) ?\{?(?:i?python3?|py|code-cell)\b/;
const SHELL_CELL = /^%%(?:bash|sh|script (?:ba)?sh)\b/;
const FILE_CELL = /^%%(?:writefile|file) +(\S+)\s*$/;
const SHELL_LINE = /^! ?(?=\S)|^%(?=cd )/;

/** Splits a cell into blocks of commands and blocks of Python. */
function splitCell(lines: Source): Source {
  const runs: { readonly isShell: boolean; readonly lines: SourceLine[] }[] = [];
  for (const line of lines) {
    const run = runs.at(-1);
    const isContinued = run?.isShell === true && run.lines.at(-1)?.text.endsWith('\\') === true;
    const isShell = isContinued || SHELL_LINE.test(line.text);
    const written = isContinued ? line : { ...line, text: line.text.replace(SHELL_LINE, '$ ') };

    if (run && (run.isShell === isShell || isBlank(line.text))) run.lines.push(written);
    else runs.push({ isShell, lines: [written] });
  }
  return runs.flatMap((run) => fence(run.isShell ? 'console' : 'python', run.lines));
}

/** Returns undefined for a cell that is only Python. */
function convertedCell(lines: Source): Source | undefined {
  const magic = lines[0]?.text ?? '';
  const name = FILE_CELL.exec(magic)?.[1];
  if (name !== undefined) return fence(`text title="${name}"`, lines.slice(1));
  if (SHELL_CELL.test(magic)) return fence('bash', lines.slice(1));
  return lines.some(({ text }) => SHELL_LINE.test(text)) ? splitCell(lines) : undefined;
}

export function jupyter(source: Source): Source {
  const pieces: Source[] = [];
  for (let index = 0; index < source.length;) {
    const line = source[index] as SourceLine;
    const isCell = line.fenced === 'opening' && PYTHON_CELL.test(line.text);
    const end = isCell ? findLine(source, index, ({ fenced }) => fenced === 'closing') : index;

    const converted = isCell ? convertedCell(source.slice(index + 1, end)) : undefined;
    pieces.push(converted ?? source.slice(index, end + 1));
    index = end + 1;
  }
  return pieces.flat();
}
