// The rules about affinities and spread constraints.
export { ineffectiveRuleNotes } from './ineffective-rules.ts';
export { selfDefeatingRuleNotes } from './self-defeating-rules.ts';
export { spreadNotes } from './spread-notes.ts';
