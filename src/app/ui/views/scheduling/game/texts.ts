// These texts load with the Scheduling view.
import i18next from 'i18next';
import en from '#app/i18n/en/game.ts';
import chinese from '#app/i18n/zh-CN/game.ts';

i18next.addResourceBundle('en', 'game', en);
i18next.addResourceBundle('zh-CN', 'game', chinese);
