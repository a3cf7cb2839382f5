// These English texts load with an explainer or the menu of a thing. The Chinese ones are in that language's bundle.
import i18next from 'i18next';
import touch from '#app/i18n/en/touch.ts';
import { startTranslations } from '#app/i18n/index.ts';

// A page that begins with an explainer loads this module before it has set up its languages.
startTranslations();
i18next.addResourceBundle('en', 'touch', touch);
