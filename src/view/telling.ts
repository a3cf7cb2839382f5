// What is told while playing, and for how long. A sentence that is new stays until it can be read. What happens again, as for the
// next pod, passes by without taking the eye and the sentence away from what is being told; only now and then it is told instead.
import type { Narration } from '../protocol/index.ts';

/** `beats`: how long the next one waits, in beats of the chosen speed. */
export interface Weight {
  readonly isTold: boolean;
  readonly beats: number;
}

const NEW: Weight = { isTold: true, beats: 3 };
const RECALLED: Weight = { isTold: true, beats: 2 };
const PASSING: Weight = { isTold: false, beats: 0.2 };
/** So long a sentence has been up before something that is not new takes its place. */
const UP_BEATS = 5;

/** Answers, and news that change nothing for who hears them: told once, whoever it is. */
const CONFIRMS: ReadonlySet<string> = new Set([
  'answered',
  'etcdCommitted',
  'etcdAgreed',
  'etcdRead',
  'etcdTellsPut',
  'raftSaved',
  'updateStatus',
  'watch_MODIFIED',
]);

export class Telling {
  private readonly told = new Set<string>();
  private upBeats = 0;

  weigh(narration: Narration): Weight {
    const weight = this.weightOf(narration);
    this.upBeats = weight.isTold ? weight.beats : this.upBeats + weight.beats;
    return weight;
  }

  /** Somebody has given the cluster something new to do: what comes of it is told from the beginning. */
  restart(): void {
    this.told.clear();
  }

  private weightOf({ code, params }: Narration): Weight {
    const confirms = CONFIRMS.has(code);
    const sentence = confirms ? code : [code, params['toKind'], params['controller'], params['kind']].join(' ');
    if (!this.told.has(sentence)) {
      this.told.add(sentence);
      return NEW;
    }
    return confirms || this.upBeats < UP_BEATS ? PASSING : RECALLED;
  }
}
