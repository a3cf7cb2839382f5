// The words around the recipes. They load with the list, and the static page is written without i18next.
import type { Language } from '#app/i18n/index.ts';

const en = {
  title: 'How do I…?',
  summary: 'Recipes for everyday questions, with the commands. Most of them run here, in a cluster of their own.',
  tryIt: 'Try it',
  tryHint: 'Runs in a new cluster. Yours is kept.',
  notSimulated: 'Not simulated',
  onlyReal: 'Wheelhouse does not simulate this. The answer is for a real cluster.',
  context: 'Replace `CONTEXT` with your cluster’s context, which `kubectl config get-contexts` lists.',
  explained: 'Open the explainer',
  docs: 'Documentation',
  docsSite: 'https://kubernetes.io',
  setup: 'The starting point',
  steps: 'The recipe',
  unknown: (id: string): string => `There is no recipe called “${id}” to try. Choose one under Learn, in “How do I…?”.`,
  groups: {
    kubectl: 'Everyday kubectl',
    images: 'Images and private registries',
    reaching: 'I cannot reach it',
    releases: 'Traffic during a release',
    host: 'The node’s own network',
    tls: 'TLS',
    security: 'Security',
    cluster: 'A real cluster and its add-ons',
    upkeep: 'Upgrades, backups and certificates',
  },
};

type RecipeTexts = Readonly<typeof en>;

const zhCN: RecipeTexts = {
  title: '怎么做？',
  summary: '常见问题的做法，附带命令。大部分可以直接在这里运行，各用一个单独的集群。',
  tryIt: '试一试',
  tryHint: '在新集群中运行，你的集群会保留。',
  notSimulated: '未模拟',
  onlyReal: 'Wheelhouse 没有模拟这项内容，这里的回答适用于真实集群。',
  context: '请把 `CONTEXT` 换成目标集群的上下文名称，可以用 `kubectl config get-contexts` 查看。',
  explained: '打开图解',
  docs: '官方文档',
  docsSite: 'https://kubernetes.io/zh-cn',
  setup: '准备',
  steps: '做法',
  unknown: (id) => `没有名为“${id}”的可运行做法。请在“学习”的“怎么做？”中选择一个。`,
  groups: {
    kubectl: 'kubectl 日常操作',
    images: '镜像与私有仓库',
    reaching: '访问不通',
    releases: '发布期间的流量',
    host: '节点自身的网络',
    tls: 'TLS',
    security: '安全',
    cluster: '真实集群与插件',
    upkeep: '升级、备份与证书',
  },
};

export const RECIPE_TEXTS: Readonly<Record<Language, RecipeTexts>> = { en, 'zh-CN': zhCN };
