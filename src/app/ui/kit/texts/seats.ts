// These texts load with the first seat.
import i18next from 'i18next';
import scheduling from '#app/i18n/en/scheduling.ts';
import en from '#app/i18n/en/seats.ts';
import chinese from '#app/i18n/zh-CN/seats.ts';

i18next.addResourceBundle('en', 'seats', en);
// The scheduler's seat names a pod's rules and the scores as the Scheduling view does.
i18next.addResourceBundle('en', 'scheduling', scheduling);
i18next.addResourceBundle('zh-CN', 'seats', chinese);
