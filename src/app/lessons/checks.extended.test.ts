import { testLessons } from '#testing/course-suite.ts';

testLessons('checks');
