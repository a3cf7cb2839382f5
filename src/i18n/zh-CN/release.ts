export default {
  newRelease: 'Wheelhouse 有新版本了。重新加载不会丢失你的内容。',
  missingChunk: '页面有一部分没能加载。请检查网络后重新加载，你的内容不会丢失。',
  reload: '重新加载',
  later: '稍后',
};
