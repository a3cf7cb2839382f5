import i18next from 'i18next';
import en from '#app/i18n/en/real.ts';
import chinese from '#app/i18n/zh-CN/real.ts';

i18next.addResourceBundle('en', 'real', en);
i18next.addResourceBundle('zh-CN', 'real', chinese);
