// Code that calls `parseLesson` without loading anything first imports this file, so that a lesson can include a manifest or use the site.
import * as site from '../site/lesson.ts';
import { INCLUDES, includedText } from './includes.ts';
import { manifestEdits } from './lazy-edits.ts';
import { includes, siteLessons } from './lazy-modules.ts';
import * as edits from './manifest-edits.ts';

includes.value = { INCLUDES, includedText };
manifestEdits.value = edits;
siteLessons.value = site;
