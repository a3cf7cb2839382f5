import i18next from 'i18next';
import en from '#app/i18n/en/sharing.ts';

i18next.addResourceBundle('en', 'sharing', en);
