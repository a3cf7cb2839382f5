export default { sections: 'Dashboard 的栏目', section: { resources: '资源' } } as const;
