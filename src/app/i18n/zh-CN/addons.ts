export default {
  explain: '附加组件由普通的 Kubernetes 对象组成，应用相应的清单即可安装。安装前可以先查看清单。',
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
