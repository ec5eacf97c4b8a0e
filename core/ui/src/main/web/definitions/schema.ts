/** Walks the JSON Schema that the master derives from the field tables of the format `moorage: 1`. */

export interface Schema {
  type?: string | string[];
  enum?: string[];
  description?: string;
  default?: unknown;
  anyOf?: Schema[];
  items?: Schema;
  properties?: Record<string, Schema>;
  additionalProperties?: Schema | false;
}

/** The forms that a value can have. Lists are transparent, because one element can stand for a list. */
export const forms = (schema: Schema): Schema[] => schema.anyOf?.flatMap(forms) ?? (schema.items ? forms(schema.items) : [schema]);

/** The schema of the value under a key; it has no forms if the key is unknown. */
export function under(schema: Schema, key: string): Schema {
  const anyOf = forms(schema).flatMap(({ properties = {}, additionalProperties }) => (Object.hasOwn(properties, key) ? properties[key]! : additionalProperties || []));
  return { anyOf };
}

/** The type that an unquoted value gets, if its spelling does not decide. Text keeps 1.10 and 010 as they are. */
export function plainType(schema: Schema): 'text' | 'boolean' | undefined {
  const types = forms(schema).map(({ type }) => type);
  if (types.includes('integer') || types.includes('number')) return undefined;
  return types.includes('boolean') ? 'boolean' : types.some(Array.isArray) ? 'text' : undefined;
}
