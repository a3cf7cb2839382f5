// The saved work of all releases before the latest one.
import { loadLessonFor } from '#app/lessons/lookup.ts';
import { isOpenedAtLanding, testOpening } from './corpus-suite.ts';
import { LATEST_RELEASE } from './corpus.ts';
import { testFilesFromPage } from './from-the-page-suite.ts';

testOpening((recording, commit) => !isOpenedAtLanding(recording, commit), loadLessonFor);
testFilesFromPage((commit) => commit !== LATEST_RELEASE);
