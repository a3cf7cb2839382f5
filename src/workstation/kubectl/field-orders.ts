// The order in which Go's structs declare their fields.
import order from './field-order.json';

const ORDERS = order.types as Readonly<Record<string, string | undefined>>;

export const fieldNamesOf = (schemaName: string): readonly string[] | undefined => ORDERS[schemaName]?.split(' ');
