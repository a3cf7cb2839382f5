import { useEffect, useState } from 'react';
import i18next from 'i18next';
import { GAME_TOPICS, type RoundId } from '#protocol/index.ts';
import { MAX_ROUND, asksForRound, roundInAddress, setRoundInAddress } from '#app/scenes/game/link.ts';
import { editAddress } from '#app/state/address.ts';
import { notifyUntilRead } from '#app/ui/kit/notices.ts';

const pageAddress = (): URL => new URL(globalThis.location.href);

export const isGameInAddress = (): boolean => asksForRound(pageAddress());

const FIRST_ROUND: RoundId = { topic: 'filter', number: 1 };

/** The open generated round. The address follows it, so that a reload or a shared link opens it again. */
export function useAddressedRound(): readonly [RoundId, (id: RoundId) => void] {
  const [id, setId] = useState(() => roundInAddress(pageAddress()) ?? FIRST_ROUND);
  useEffect(() => {
    if (isGameInAddress() && !roundInAddress(pageAddress()))
      notifyUntilRead({ kind: 'problem', text: i18next.t('game:generated.badLink', { topics: GAME_TOPICS.join(', '), max: MAX_ROUND }) });

    editAddress((address) => setRoundInAddress(address, id));
    return () => editAddress((address) => setRoundInAddress(address, undefined));
  }, [id]);
  return [id, setId];
}
