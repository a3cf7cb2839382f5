// Opens a round of a seat in a new cluster. The user's own stays in the library.
import '../kit/texts/seats.ts';
import i18next from 'i18next';
import { ROUND_NAMES, roundNamed } from '#app/lessons/seats/round-names.ts';
import { roundOf } from '#app/lessons/seats/rounds.ts';
import { useCluster } from '#app/state/clusters/current.ts';
import { type OpenOutcome, createCluster, currentCluster, deleteCluster, openSavedCluster } from '#app/state/clusters/open.ts';
import { leaveScheduling } from '#app/state/scheduling.ts';
import { closeSeat } from '#app/state/seat.ts';
import { useWorld, world } from '#app/state/store.ts';
import { showView } from '#app/state/views.ts';
import { isQuiet } from '#protocol/index.ts';
import { notify } from '../kit/notices.ts';
import { usePreferences } from '../kit/preferences.ts';
import { closeInspector, showTab } from './layout.ts';

/** The cluster that was open before the first of several rounds. */
let ownClusterId: string | undefined;

export const hasOwnCluster = (): boolean => ownClusterId !== undefined;

/** Returns the id of the open cluster if it is a round's, and the user has done nothing else in it. */
function mereRoundId(): string | undefined {
  const { facts, inputs } = useWorld.getState().model;
  const name = roundNamed(facts.seat?.round);
  const later = name && inputs.slice(roundOf(name).setup.length);
  return later?.every(({ input }) => input.type === 'seat' || isQuiet(input)) ? currentCluster()?.info.id : undefined;
}

export async function openRound(asked: string): Promise<OpenOutcome> {
  const name = roundNamed(asked);
  if (!name) {
    notify(i18next.t('unknownRound', { ns: 'seats', name: asked, names: ROUND_NAMES.join(', ') }), { kind: 'problem' });
    return 'failed';
  }

  const { facts, inputs } = useWorld.getState().model;
  if (facts.seat?.round === undefined) ownClusterId = inputs.length > 0 ? currentCluster()?.info.id : undefined;
  const lastRoundId = mereRoundId();
  closeInspector();
  leaveScheduling();

  const { config, setup, take } = roundOf(name, usePreferences.getState().language);
  const outcome = await createCluster(config, { origin: 'new', name: i18next.t(`round.${name}`, { ns: 'seats' }) });
  if (outcome !== 'opened') return outcome;

  const { generation } = useCluster.getState();
  const isOpen = (): boolean => useCluster.getState().generation === generation;
  showView('cluster');
  showTab('view');
  for (const input of setup) {
    if (isOpen()) await world.input(input, false);
    if (isOpen()) await world.step('quiet');
  }
  if (!isOpen()) return 'superseded';

  await world.input(take);
  // Otherwise each try would add a cluster to the user's list.
  if (lastRoundId) await deleteCluster(lastRoundId);
  return 'opened';
}

/** Puts the seat's panel away, and returns to the cluster from before the rounds. */
export async function closeRound(): Promise<void> {
  const id = useWorld.getState().model.facts.seat?.round === undefined ? undefined : ownClusterId;
  closeSeat();
  if (id) await openSavedCluster(id);
}
