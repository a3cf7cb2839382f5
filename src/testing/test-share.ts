// Divides the cases of the longest test files, for a machine that is too slow to run them all in the time that it has.

/** `TEST_SHARE=1/2` selects the first of two shares. Without the variable, there is one share. */
function readShare(text = '1/1'): { readonly position: number; readonly count: number } {
  const [position = 0, count = 0] = text.split('/').map(Number);
  const isValid = Number.isInteger(position) && Number.isInteger(count) && position >= 1 && position <= count;
  if (!isValid) throw new Error(`TEST_SHARE is "${text}". Give a share and the number of shares, such as 1/2.`);

  return { position, count };
}

/** Whether the case with this index belongs to this run. The shares take turns, so together they have each case once. */
export function isInShare(index: number, share = process.env['TEST_SHARE']): boolean {
  const { position, count } = readShare(share);
  return index % count === position - 1;
}
