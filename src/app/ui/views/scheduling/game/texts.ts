import i18next from 'i18next';
import { useTranslation } from 'react-i18next';
import en from '#app/i18n/en/game.ts';
import chinese from '#app/i18n/zh-CN/game.ts';
import type { GameMove } from '#protocol/index.ts';
import { useLabel } from '../picture/labels.ts';

i18next.addResourceBundle('en', 'game', en);
i18next.addResourceBundle('zh-CN', 'game', chinese);

/** Describes a legal move and how the scheduler rates it. */
export function useMoveText(): (move: GameMove) => string {
  const { t } = useTranslation('game');
  const label = useLabel();
  return ({ pod, node, best, behind, plugin }) =>
    t(`move.${node === '' ? 'pending' : behind > 0 ? 'lower' : 'best'}`, {
      pod,
      node,
      behind,
      plugin,
      best: best.join(' / '),
      score: label('score', plugin),
    });
}
