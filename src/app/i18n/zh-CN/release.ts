export default {
  newRelease: 'Wheelhouse 有新版本了。重新加载后，你的内容不会丢失。',
  missingChunk: '页面的部分内容加载失败。请检查网络后重新加载，你的内容不会丢失。',
  linkNotOpened: '下载失败，暂时无法打开链接。请检查网络后重试，链接和你的内容都不会丢失。',
  retry: '重试',
  reload: '重新加载',
  later: '稍后',
};
