// A scenario's sheet is joined from several files. A comment before each piece names its file, so that a report can point there.

export interface Origin {
  /** Relative to the scenario's folder. */
  readonly file: string;
  readonly line: number;
}

/** Captures the file and the number of the line that follows `<!-- from step1/text.md:3 -->`. */
const ORIGIN_COMMENT = /^<!-- from (.+):(\d+) -->$/;

export const originComment = ({ file, line }: Origin): string => `<!-- from ${file.replaceAll('>', '_')}:${line} -->`;

/** Returns a function that finds where a line of a sheet's text came from. It finds nothing in a sheet of one file. */
export function originFinder(text: string): (line: number) => Origin | undefined {
  const starts = text.split('\n').flatMap((each, index) => {
    const [, file, first] = ORIGIN_COMMENT.exec(each) ?? [];
    return file === undefined ? [] : { file, first: Number(first), start: index + 2 };
  });

  return (line) => {
    const piece = starts.findLast(({ start }) => start <= line);
    return piece && { file: piece.file, line: piece.first + line - piece.start };
  };
}
