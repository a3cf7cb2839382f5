import { loadLessonFor } from '../../lessons/lookup.ts';
import { isInSample, testRecordings } from './corpus-suite.ts';

testRecordings((recording) => !isInSample(recording), loadLessonFor);
