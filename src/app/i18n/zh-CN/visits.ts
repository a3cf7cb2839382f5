export default {
  label: '访客在 {{address}} 看到的内容',
  noAnswer: '没有响应',
  empty: '空白页面',
  status: '错误 {{code}}',
  error: {
    refused: '连接被拒绝',
    timeout: '连接超时',
    unresolved: '找不到这个域名',
    noAddress: '还没有地址',
    reset: '连接被断开',
    notTls: '不支持 HTTPS',
    redirects: '重定向次数过多',
  },
  marks: '最近的访问：{{answered}} 次成功，{{failed}} 次失败',
};
