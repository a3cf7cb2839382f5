// Marks the sample and every fourth of the other hand-ins again in a changed simulator, and `WHOLE_CORPUS=1` all of them.
// The changed simulator sends extra messages, as a later release might, and the marks must stay the same.
import { loadLessonFor } from '#app/lessons/lookup.ts';
import { testMarksAfterChange } from './corpus-suite.ts';

const SAMPLE = new Set(['rolling-update', 'drill-7']);
const STRIDE = process.env['WHOLE_CORPUS'] ? 1 : 4;
let seen = 0;

testMarksAfterChange(({ name }) => SAMPLE.has(name) || seen++ % STRIDE === 0, loadLessonFor);
