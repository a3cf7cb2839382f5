// Makes slips in files that are spread evenly over the lessons.
import { beforeAll } from 'vitest';
import { startAdvice } from '#app/advice/files/testing.ts';
import { FILE_EXAMPLES } from '../examples.ts';
import { FILES, testFileSlips } from './suite.ts';

const FILE_COUNT = 15;
const STRIDE = Math.floor((FILES.length - FILE_EXAMPLES.length) / FILE_COUNT);

beforeAll(startAdvice);

testFileSlips(Array.from({ length: FILE_COUNT }, (_, index) => FILE_EXAMPLES.length + index * STRIDE));
