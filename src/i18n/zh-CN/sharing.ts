export default {
  embed: {
    title: '嵌入幻灯片或课程网页',
    explain: '嵌入后显示此刻的这个视图，带有解说和播放控件，不会保存任何内容。',
    also: '同时显示',
    panel: { tabs: '其他视图', editor: '编辑器', terminal: '终端' },
    snippet: 'HTML 代码',
    frameTitle: 'Wheelhouse 中的 Kubernetes 集群',
  },
  export: {
    title: '保存图片或视频',
    png: '将此视图存为 PNG',
    video: '存为视频',
    chapter: '章节',
    noChapters: '一段视频对应一个章节。请先应用一个文件或运行一条命令。',
    recording: '正在录制第 {{step}} 步，请不要切换标签页。',
    cancel: '停止录制',
    saved: '已保存 {{name}}',
    failed: '未能保存：{{reason}}',
    noView: '视图不在屏幕上。',
    noEncoder: '浏览器在这里无法编码视频。请用较新的浏览器，通过 https 或 localhost 打开页面。',
    noSteps: '这个章节没有可显示的步骤。',
  },
};
