import { loadLessonFor } from '#app/lessons/lookup.ts';
import { isInSample, testOpening } from './corpus-suite.ts';

testOpening((recording) => !isInSample(recording), loadLessonFor);
