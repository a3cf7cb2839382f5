// Writes the simulator's three data files from a real API server, and compares them with the committed ones.
import { readFileSync } from 'node:fs';
import { withControlPlane } from '../../real/control-plane.ts';
import type { Difference, Recorder } from '../recorder.ts';
import { bootstrapRbacFile } from './bootstrap-rbac.ts';
import type { DataFile, ReadPath } from './data-file.ts';
import { discoveryFile } from './discovery.ts';
import { schemasFile } from './schemas.ts';

/** The files by the id that `--only` takes. */
export const DATA_FILES: Readonly<Record<string, DataFile<unknown>>> = {
  schemas: schemasFile,
  discovery: discoveryFile,
  'bootstrap-rbac': bootstrapRbacFile,
};

export const committedText = ({ path }: DataFile<unknown>): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

function readerOf(serverUrl: string): ReadPath {
  return async (path) => {
    const response = await fetch(serverUrl + path);
    const text = await response.text();
    if (!response.ok) throw new Error(`GET ${path}: ${response.status} ${text}`);
    return text;
  };
}

export const recordDataFiles: Recorder = async ({ write, isSelected }) => {
  const selected = Object.entries(DATA_FILES).filter(([id]) => isSelected(id));
  const differences: Difference[] = [];

  // Without controllers, the server has only the roles that it has created itself.
  if (selected.length > 0)
    await withControlPlane({ apiServerOnly: true }, async ({ adminUrl }) => {
      for (const [id, file] of selected) {
        const text = file.format(await file.read(readerOf(adminUrl)));
        write(file.path, text);
        differences.push(...file.compare(JSON.parse(committedText(file)), JSON.parse(text)).map((each) => ({ ...each, case: id })));
      }
    });
  return { played: selected.map(([id]) => id), unplayable: [], differences };
};
