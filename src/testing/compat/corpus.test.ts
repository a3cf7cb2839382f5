import { loadLessonFor } from '#app/lessons/lookup.ts';
import { isInSample, testOpening } from './corpus-suite.ts';

testOpening(isInSample, loadLessonFor);
