import { loadLessonFor } from '../../lessons/lookup.ts';
import { isInSample, testRecordings } from './corpus-suite.ts';

testRecordings(isInSample, loadLessonFor);
