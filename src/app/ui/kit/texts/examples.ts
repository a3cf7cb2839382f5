// These English texts load with the examples. The Chinese ones are in that language's bundle.
import i18next from 'i18next';
import examples from '#app/i18n/en/examples.ts';

i18next.addResourceBundle('en', 'examples', examples);
