export default {
  row: { predicted: '你的预测', did: '你的操作', answered: '你的回答', learned: '知识要点' },
  mark: { right: '（正确）', wrong: '（错误）', failed: '（失败）', first: '（第一次的回答）', shown: '使用了“替我完成”' },
  back: '回到任务 {{task}}',
  all: '回到本课回顾',
};
