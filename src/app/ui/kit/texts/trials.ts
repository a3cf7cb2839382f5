import i18next from 'i18next';
import en from '#app/i18n/en/trials.ts';
import chinese from '#app/i18n/zh-CN/trials.ts';

i18next.addResourceBundle('en', 'trials', en);
i18next.addResourceBundle('zh-CN', 'trials', chinese);
