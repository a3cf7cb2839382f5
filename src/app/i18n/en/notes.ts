export default {
  row: { predicted: 'You predicted', did: 'You did', answered: 'You answered', learned: 'You learned' },
  mark: { right: '(right)', wrong: '(wrong)', failed: '(failed)', first: '(first answer)', shown: 'With “Do it for me”' },
  back: 'Back to task {{task}}',
  all: 'Back to the whole lesson',
};
