import type { Recorder } from './recorder.ts';

/** The recorders by the name that `--suite` takes, in the order of the report. Each loads only when it runs. */
export const RECORDERS: Readonly<Record<string, () => Promise<Recorder>>> = {
  api: async () => (await import('./api/record.ts')).recordApi,
  controllers: async () => (await import('./controllers/record.ts')).recordControllers,
  kubectl: async () => (await import('./kubectl/record.ts')).recordKubectl,
  data: async () => (await import('./data/record.ts')).recordDataFiles,
};
