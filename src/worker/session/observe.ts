// Collects the data on which lessons judge their goals.
import { SECOND_US } from '#lib/base/time.ts';
import type { MessageId } from '#sim/kernel/actor.ts';
import { type KubectlState, outputOf } from '#workstation/actor.ts';
import { KUBECTL } from '#workstation/kubectl/messages.ts';
import { runToEnd } from '#workstation/run-to-completion.ts';
import type {
  Answer,
  ForecastAnswer,
  ForecastQuery,
  ObserveAnswer,
  ObserveQuery,
  ObservedQuery,
  Replay,
  SessionInput,
  UserInput,
} from '#protocol/index.ts';
import { Session } from '#sim/session.ts';
import { translate } from './inputs.ts';
import type { Picture } from '../reading/picture.ts';
import { stepForward } from './stepper.ts';
import { answer } from '../queries/index.ts';

/** The host's facts about a session, which also hold for its copies. */
export interface ObservedSession {
  readonly picture: Picture;
  readonly inputs: readonly SessionInput[];
  /** The id of each input's message. */
  readonly messages: readonly MessageId[];
}

/** The moments of a forecast, in seconds from the playhead. */
const FORECAST_SECONDS = [1, 5, 10, 20, 30, 45, 60, 90, 120, 180, 240, 300, 360, 480, 600, 900, 1200];
const REPLAY_SECONDS = [5, 20, 60, 150, 420];
/** Ends the forecast of a busy cluster early, because the user's next command waits for it. */
const FORECAST_DELIVERIES = 30_000;

const COMMAND_US = 600 * SECOND_US;

function copyAfter({ kernel }: Session, inputs: readonly UserInput[]): Session {
  // Each new session and each checkpoint makes the actors clone their state again.
  const copy = new Session(kernel.copy());
  for (const input of inputs) {
    if (input.type === 'kubectl') runToEnd(copy.kernel, input.args, input.files, { program: input.program });
    else {
      const fault = translate(input, copy, []);
      if ('to' in fault) copy.kernel.input(fault.to, fault.body);
    }
    copy.hurry(() => stepForward(copy, 'quiet', false, COMMAND_US));
  }
  return copy;
}

/** Goals repeat each other's conditions. Equal queries share one answer, which is then also sent only once. */
function answerAll(session: Session, picture: Picture, queries: readonly ObservedQuery[]): readonly Answer[] {
  const answers = new Map<string, Answer>();
  return queries.map((query) => {
    const key = JSON.stringify(query);
    const result = answers.get(key) ?? answer(session, picture, query);
    answers.set(key, result);
    return result;
  });
}

export function observeAnswer(
  session: Session,
  { picture, inputs, messages }: ObservedSession,
  { queries, fromInput, fromPosition, outputs, after }: ObserveQuery,
): ObserveAnswer {
  const observed = after ? copyAfter(session, after) : session;
  const state = outputs ? (session.kernel.stateOf(KUBECTL) as KubectlState | undefined) : undefined;
  return {
    type: 'observe',
    position: session.position,
    atUs: session.kernel.nowUs,
    answers: answerAll(observed, picture, queries),
    inputs: inputs.flatMap(({ input, position, atUs, skipped }, index) => {
      if (skipped || index < fromInput || position < fromPosition || position >= session.position) return [];
      return [
        {
          index,
          input,
          position,
          atUs,
          unixUs: session.kernel.config.epochUs + atUs,
          ...(state && { output: outputOf(state, messages[input.type === 'kubectlType' ? input.inputIndex : index] ?? 0) }),
        },
      ];
    }),
  };
}

function observeLater(copy: Session, observed: ObservedSession, observe: ObserveQuery, times: readonly number[]): ForecastAnswer {
  const [startUs, lastPosition] = [copy.kernel.nowUs, copy.position + FORECAST_DELIVERIES];
  const moments: ObserveAnswer[] = [];
  for (const seconds of times) {
    copy.kernel.run(startUs + seconds * SECOND_US, lastPosition);
    moments.push(observeAnswer(copy, observed, observe));
    if (copy.position >= lastPosition) break;
  }
  return { type: 'forecast', moments };
}

function replayAnswer(session: Session, observed: ObservedSession, observe: ObserveQuery, replay: Replay): ForecastAnswer {
  const { fromInput = observed.inputs.length, waits } = replay;
  // The session's log begins with the boot.
  const replaced = session.log[fromInput + 1];
  const copy = new Session(replaced ? session.copyBefore(replaced) : session.kernel.copy());
  const [inputs, messages] = [observed.inputs.slice(0, fromInput), observed.messages.slice(0, fromInput)];
  const start = copy.position;
  const newIndexes = new Map<number | undefined, number>();

  for (const each of replay.inputs) {
    const { input: given, index } = each;
    const input = 'inputIndex' in given ? { ...given, inputIndex: newIndexes.get(given.inputIndex) ?? given.inputIndex } : given;
    const message = translate(input, copy, messages);
    if (!('to' in message)) continue;

    newIndexes.set(index, inputs.length);
    inputs.push({ input, position: copy.position, atUs: copy.kernel.nowUs });
    messages.push(copy.kernel.input(message.to, message.body));
    if (!waits || each !== replay.inputs.at(-1)) copy.hurry(() => stepForward(copy, 'quiet', false, COMMAND_US));
  }

  const forecast = observeLater(copy, { ...observed, inputs, messages }, observe, waits ? REPLAY_SECONDS : [0]);
  return { ...forecast, deliveries: copy.position - start };
}

export function forecastAnswer(session: Session, observed: ObservedSession, { observe, position, replay }: ForecastQuery): ForecastAnswer {
  if (replay) return replayAnswer(session, observed, observe, replay);
  if (position !== undefined)
    return { type: 'forecast', moments: [session.lookAhead(() => observeAnswer(session, observed, observe), position)] };

  // Use a copy, because a trace that reaches this far would change where stories end.
  return observeLater(new Session(session.kernel.copy()), observed, observe, FORECAST_SECONDS);
}
