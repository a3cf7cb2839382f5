export default {
  explain: '附加组件就是一些普通的 Kubernetes 对象。安装就是应用它的清单，你可以先读一读。',
  installed: '已安装',
  starting: '未就绪',
  install: '安装',
  installNamed: '安装 {{name}}',
  remove: '移除',
  removeNamed: '移除 {{name}}',
  read: '在编辑器中打开',
  example: '示例',
  show: '查看',
};
