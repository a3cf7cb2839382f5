// Checks of file paths and modes, for validators that are not tables.
import { asFunction } from './engine.ts';
import { descendingPath, projectedPath, relativePath } from './names.ts';
import { format, range } from './rules.ts';

export const noBacksteps = asFunction<string>(format(descendingPath));
export const localDescendingPath = asFunction<string>(format(relativePath));
export const localNonReservedPath = asFunction<string>(format(projectedPath));
export const validateFileMode = asFunction<number>(range(0, 0o777, 'must be a number between 0 and 0777 (octal), both inclusive'));
