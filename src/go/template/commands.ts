// Turns the operands of one command into code. A misuse that the text alone decides becomes an instruction that fails when it is reached.
import type { TemplateFunctions } from './functions.ts';
import type { Instruction, Place } from './machine.ts';

export interface Operand extends Place {
  /** Pushes the operand's value. */
  readonly code: readonly Instruction[];
  /** In parentheses, which its text leaves out. */
  readonly isGroup?: boolean;
  /** Set for the bare name of a function. */
  readonly callee?: string;
  /** Set for an operand that ends in `.field`. */
  readonly lastField?: string;
}

/** The functions that stop at the first operand with this truth. */
export const SHORT_CIRCUITS = new Map([
  ['and', false],
  ['or', true],
]);

const failure = (place: Place, message: string): readonly Instruction[] => [{ op: 'fail', place, message }];

export function callCode(
  functions: TemplateFunctions,
  name: Place,
  operands: readonly Operand[],
  isPiped: boolean,
): readonly Instruction[] {
  const { least = 1, most, run } = functions[name.text] ?? {};
  const given = operands.length + Number(isPiped);
  if (given < least || given > (most ?? Infinity))
    return failure(name, `wrong number of args for ${name.text}: want ${most === undefined ? 'at least ' : ''}${least} got ${given}`);
  if (run) {
    const place = { text: [name, ...operands].map(({ text }) => text).join(' '), at: name.at };
    const firstArgument = operands[0] ?? name;
    return [
      ...operands.flatMap(({ code }) => code),
      { op: 'call', name: name.text, run, count: operands.length, isPiped, place, firstArgument },
    ];
  }
  const stopsAt = SHORT_CIRCUITS.get(name.text) === true;
  return operands.reduceRight<readonly Instruction[]>(
    (rest, { code }) => (rest.length > 0 || isPiped ? [...code, { op: 'branch', stopsAt, skip: rest.length, isPiped }, ...rest] : code),
    [],
  );
}

export function commandCode(functions: TemplateFunctions, words: readonly Operand[], isPiped: boolean): readonly Instruction[] {
  const [head, ...operands] = words as readonly [Operand, ...Operand[]];
  if (head.callee) return callCode(functions, head, operands, isPiped);
  if (operands.length === 0 && !isPiped) return head.text === 'nil' && !head.isGroup ? failure(head, 'nil is not a command') : head.code;
  const { lastField, text } = head;
  return failure(head, lastField ? `${lastField} is not a method but has arguments` : `can't give argument to non-function ${text}`);
}
