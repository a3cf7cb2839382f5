// `minikube kubectl`. minikube reads the flags before `--` as its own, and passes every other word to kubectl.
import { kubectl } from './kubectl.ts';
import { type ProgramResult, failed } from './output.ts';
import type { Process } from './process.ts';
import { ownWords } from './verbs.ts';

/** minikube's flags with a value, as in `-p lab`, `-v=7` or `--profile=lab`. Captures the value if the same word has it. */
const VALUE_FLAG = /^(?:-[bpv]|--(?:bootstrapper|profile|user|v|vmodule|log_dir|log_file|stderrthreshold)(?==|$))(.+)?$/s;
/** minikube's flags without a value, as in `--ssh` or `--logtostderr=false`. */
const SWITCH = /^--(?:ssh|rootless|skip-audit|alsologtostderr|logtostderr)(?:=|$)/;

/** Returns the message of Go's flag parser: for `--show-labels=true` it names `--show-labels`, and for `-it` the letter `i`. */
function unknownFlagError(word: string): string {
  return word.startsWith('--') ? `unknown flag: ${word.split('=', 1).join()}` : `unknown shorthand flag: '${word[1]}' in ${word}`;
}

export function minikubeKubectl(args: readonly string[], process: Process): ProgramResult | Promise<ProgramResult> {
  const own = ownWords(args);
  const passed: string[] = [];

  for (let index = 0; index < own.length; index++) {
    const word = own[index] ?? '';
    const valueFlag = VALUE_FLAG.exec(word);
    const isKubectlWord = !/^-./.test(word) || word === '-h' || word === '--help';

    if (isKubectlWord) passed.push(word);
    else if (valueFlag) index += valueFlag[1] === undefined ? 1 : 0;
    else if (!SWITCH.test(word)) {
      const error = `Error: ${unknownFlagError(word)}\nSee 'minikube kubectl --help' for usage.`;
      return failed(`${error}\n${process.around.say('minikube.dashes')}`);
    }
  }
  return kubectl([...passed, ...args.slice(own.length + 1)], process);
}
