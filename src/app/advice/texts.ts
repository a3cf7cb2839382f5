// The English advice texts load with this module. The Chinese ones are in that language's bundle.
import i18next from 'i18next';
import en from '#app/i18n/en/advice.ts';
import { startTranslations } from '#app/i18n/index.ts';

startTranslations();
i18next.addResourceBundle('en', 'advice', en);
