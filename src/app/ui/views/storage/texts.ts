// The view's texts load with the view.
import i18next from 'i18next';
import en from '#app/i18n/en/storage.ts';
import chinese from '#app/i18n/zh-CN/storage.ts';
import '../../kit/texts/inspector.ts';

i18next.addResourceBundle('en', 'storage', en);
i18next.addResourceBundle('zh-CN', 'storage', chinese);
