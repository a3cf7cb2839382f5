// These texts load with the close of the course.
import i18next from 'i18next';
import en from '#app/i18n/en/closing.ts';
import chinese from '#app/i18n/zh-CN/closing.ts';

i18next.addResourceBundle('en', 'closing', en);
i18next.addResourceBundle('zh-CN', 'closing', chinese);
