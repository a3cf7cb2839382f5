import i18next from 'i18next';
import en from '#app/i18n/en/node-table.ts';
import chinese from '#app/i18n/zh-CN/node-table.ts';

i18next.addResourceBundle('en', 'nodeTable', en);
i18next.addResourceBundle('zh-CN', 'nodeTable', chinese);
