// The texts of sheets load with a sheet. The Chinese texts of the other areas are in that language's bundle.
import i18next from 'i18next';
import findings from '#app/i18n/en/findings.ts';
import inspector from '#app/i18n/en/inspector.ts';
import sheets from '#app/i18n/en/sheets.ts';
import terminal from '#app/i18n/en/terminal.ts';
import { startTranslations } from '#app/i18n/index.ts';
import chineseSheets from '#app/i18n/zh-CN/sheets.ts';

startTranslations();
for (const [area, bundle] of Object.entries({ findings, inspector, sheets, terminal })) i18next.addResourceBundle('en', area, bundle);
i18next.addResourceBundle('zh-CN', 'sheets', chineseSheets);
