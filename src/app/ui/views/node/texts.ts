// The view's texts load with the view.
import i18next from 'i18next';
import en from '#app/i18n/en/node.ts';
import chinese from '#app/i18n/zh-CN/node.ts';

i18next.addResourceBundle('en', 'node', en);
i18next.addResourceBundle('zh-CN', 'node', chinese);
