/** Formats, compares and merges JSON values. */
import { ExactNumber, parseResponse } from '../data/exact-number';

export const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof ExactNumber);

export const pretty = (value: unknown): string => JSON.stringify(value, null, 2);

/** Whether two values are equal, however their numbers are spelled. */
export function same(a: unknown, b: unknown): boolean {
  const normal = (definition: unknown) => pretty(parseResponse(pretty({ definition })));
  return normal(a) === normal(b);
}

/** Applies the changes from `base` to `mine` on top of `theirs`. Where both changed a value or a list, `mine` wins. */
export function merge(base: unknown, mine: unknown, theirs: unknown): unknown {
  if (isObject(mine) && isObject(theirs)) {
    const fields = Object.keys({ ...theirs, ...mine });
    return Object.fromEntries(fields.map((field) => [field, merge(isObject(base) ? base[field] : undefined, mine[field], theirs[field])]));
  }
  return same(mine, base) ? theirs : mine;
}

/** The paths of the non-empty fields of `given` that `stored` lacks. */
export function missingFields(given: unknown, stored: unknown, path = ''): string[] {
  if (!(given instanceof Object && stored instanceof Object) || given instanceof ExactNumber) return [];
  return Object.entries(given).flatMap(([field, value]) => {
    if (field in stored) return missingFields(value, Reflect.get(stored, field), `${path}/${field}`);
    return value && !['[]', '{}'].includes(pretty(value)) ? `${path}/${field}` : [];
  });
}
