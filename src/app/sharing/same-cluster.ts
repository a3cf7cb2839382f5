// Makes a filtered session give the cluster that the original gave.
//
// A stand-in changes the hash in the name of a generated Secret or of a ReplicaSet, and with that the names and nodes of pods. The old
// hashes cannot stay, because a guessed password could be checked against them. So both sessions are run again, the commands get the new
// names, and other stand-ins are tried until the scheduler chooses the same nodes.
import { mapStrings, withRenames } from '#lib/base/map-strings.ts';
import type { RerunAnswer, SavedSession, SessionMoment } from '#protocol/index.ts';
import { anchorProgress } from '#app/state/clusters/solved-moments.ts';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import type { ClusterDriver } from '#app/state/driver.ts';
import type { Choices } from './choices.ts';
import { Filter, type Filtered, type Work, withNewKeys } from './filter.ts';

const VARIANTS_MAX = 24;
/** Limits the messages of all the tries together, so that a long session gets fewer. */
const MESSAGES_MAX = 150_000;

export interface FilteredCluster extends Filtered {
  readonly session: SavedSession;
  /** The new names and addresses, by the old ones. */
  readonly renames: Readonly<Record<string, string>>;
  /** The recipient's pods come to rest in other states, or a command fails for them alone. */
  readonly isDifferent: boolean;
}

export type OpenDriver = () => ClusterDriver & { close(): void };

const historyOf = ({ config, inputs }: SavedSession): string => JSON.stringify([config, inputs]);

const momentOf = ({ position, atUs, fingerprint }: SessionMoment): SessionMoment => ({
  position,
  atUs,
  ...(fingerprint !== undefined && { fingerprint }),
});

/** A digest is a hash of the pods' names. Without it, a replay finds each moment by its time. */
export function withoutDigests(session: SavedSession): SavedSession {
  const { inputs, savedAt } = session;
  return { ...session, inputs: inputs.map(({ digest: _digest, ...given }) => given), ...(savedAt && { savedAt: momentOf(savedAt) }) };
}

/** Keeps the original's moments, so that a replay with other nodes is treated like one in a changed simulator. */
function withRerun(filtered: Filtered, session: SavedSession, { saved, renames, likeness }: RerunAnswer): FilteredCluster {
  const inputs = saved.inputs.map((given, index) => ({ ...given, ...momentOf(session.inputs[index] ?? given) }));
  const savedAt = session.savedAt && { ...saved.savedAt, ...momentOf(session.savedAt) };

  const { files, progress, extra } = filtered;
  const { demo, ...parts } = mapStrings({ files, progress, extra, demo: session.demo }, withRenames(renames));
  return {
    ...parts,
    session: withNewKeys({ ...session, inputs, failed: saved.failed ?? [], ...(savedAt && { savedAt }), ...(demo && { demo }) }),
    report: filtered.report,
    renames,
    isDifferent: likeness === 'different',
  };
}

async function bestVariant(filter: Filter, original: SavedSession, driver: ClusterDriver): Promise<FilteredCluster | undefined> {
  await driver.open({ ...DEFAULT_CONFIG, nodes: [], addons: [] }, undefined);
  const { course } = await driver.query({ type: 'rerun', session: original });
  const variants = Math.max(1, Math.min(VARIANTS_MAX, Math.floor(MESSAGES_MAX / Math.max(1, original.position))));

  let best: FilteredCluster | undefined;
  for (let variant = 0; variant < variants; variant++) {
    const filtered = filter.result(variant);
    const session = withoutDigests(filtered.session ?? original);
    const answer = await driver.query({ type: 'rerun', session, like: course });
    if (filter.keepPrinted(answer.printed)) return bestVariant(filter, original, driver);

    const isBetter = !best || answer.likeness === 'same' || (best.isDifferent && answer.likeness !== 'different');
    if (isBetter) best = withRerun(filtered, session, answer);

    // Other stand-ins can only help if these have changed a name.
    if (answer.likeness === 'same' || Object.keys(answer.renames).length === 0) break;
  }
  return best;
}

/** Filters a cluster with what goes along. `openDriver` is called only if its history has changed. */
export async function filterCluster(
  work: Work & { readonly session: SavedSession },
  choices: Choices,
  openDriver: OpenDriver,
): Promise<FilteredCluster> {
  const { session: original } = work;
  const filter = new Filter({ ...work, progress: work.progress && anchorProgress(work.progress, original.inputs) }, choices);
  const filtered = filter.result();
  const session = filtered.session ?? original;
  const unchanged = { ...filtered, session, renames: {}, isDifferent: false };
  if (historyOf(session) === historyOf(original)) return unchanged;

  const driver = openDriver();
  try {
    return (await bestVariant(filter, original, driver)) ?? unchanged;
  } finally {
    driver.close();
  }
}
