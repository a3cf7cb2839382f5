export default { sections: 'Sections of the Dashboard', section: { resources: 'Resources' } } as const;
