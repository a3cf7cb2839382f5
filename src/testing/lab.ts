// Runs commands on machines as a student does, and checks every caption and outcome. The machines start bare by default.
import type { FindingsAnswer } from '#protocol/diagnosis.ts';
import type { UserInput } from '#protocol/index.ts';
import { bareConfigOf } from '#app/state/config.ts';
import { LANGUAGES } from '#lib/base/languages.ts';
import { unfoundedProblems } from './diagnosis/red-outcomes.ts';
import { StoryPlayer, captionText } from './story.ts';

export const PREPARE = 'swapoff -a; setenforce 0; systemctl disable --now firewalld';
export const INIT = 'kubeadm init --pod-network-cidr=10.244.0.0/16';

interface Result {
  readonly text: string;
  readonly exitCode: number | undefined;
  readonly codes: readonly string[];
  readonly outcome: string | undefined;
}

export class Lab extends StoryPlayer {
  constructor(config = bareConfigOf(3)) {
    super(config);
  }

  run(input: UserInput): Result {
    const frames = this.playToOutcome(input);
    const incomplete = frames
      .flatMap((frame) => LANGUAGES.map((language) => captionText(frame, language)))
      .find((text) => /\{\{|say\./.test(text));
    if (incomplete) throw new Error(`a caption is incomplete: ${incomplete}`);

    const { findings } = this.host.handle({ type: 'query', query: { type: 'findings' } }) as FindingsAnswer;
    const [unfounded] = frames.slice(-1).flatMap((frame) => unfoundedProblems(frame, findings));
    if (unfounded) throw new Error(unfounded);

    const codes = frames.map(({ caption }) => caption.code.replace('setup_', ''));
    const { stdout = '', stderr = '', exitCode } = this.model.outputs.at(-1) ?? {};
    return { text: stdout + stderr, exitCode, codes, outcome: codes.at(-1) };
  }

  ssh(machine: string, line: string): Result {
    return this.run({ type: 'kubectl', program: 'ssh', args: [machine, line], files: [] });
  }

  sleep(seconds: number): void {
    this.run({ type: 'kubectl', program: 'sleep', args: [String(seconds)], files: [] });
  }

  /** Prepares cp-1, runs kubeadm init and returns the join command. */
  init(line = `${PREPARE}; ${INIT}`): string {
    return /kubeadm join \S+ --token .*/.exec(this.ssh('cp-1', line).text)?.[0] ?? '';
  }

  get nodes(): Readonly<Record<string, string>> {
    return Object.fromEntries([...this.model.nodes].map(([name, { ready }]) => [name, ready]));
  }
}
