import type { ApiObject } from '../api/meta.ts';
import { columnsOf } from '../api/printing.ts';
import type { Printer } from './table.ts';

export interface ComponentStatus extends ApiObject {
  readonly conditions: readonly { readonly type: string; readonly status: string; readonly message: string }[];
}

/** Models printComponentStatus. */
export const componentStatusPrinter: Printer = {
  columns: columnsOf('ComponentStatus'),
  row: (object) => {
    const [healthy] = (object as ComponentStatus).conditions;
    return [object.metadata.name ?? '', healthy?.status === 'True' ? 'Healthy' : 'Unhealthy', healthy?.message ?? '', ''];
  },
};
