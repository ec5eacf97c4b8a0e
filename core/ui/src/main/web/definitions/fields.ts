/** Gives unquoted values their types as the CLI's FieldCatalog does. */
import { ExactNumber } from '../data/exact-number';
import { type Schema, plainType, under } from './schema';
import type { Tree } from './syntax';

/** Nested keys, or a type for every value below the key. */
export type Fields = string | { [key: string]: Fields } | undefined;

/** Excludes leading zeros: 010 is eight in YAML 1.1 and ten in YAML 1.2. */
export const NUMBER = /^[-+]?((0|[1-9]\d{0,30})(\.\d{0,30})?|\.\d{1,30})([eE][-+]?\d{1,3})?$/;

const fieldsOf = (fields: Fields, key: string): Fields => (typeof fields !== 'object' ? fields : Object.hasOwn(fields, key) ? fields[key] : undefined);

function toNumber(text: string): unknown {
  const json = text.replace(/^\+/, '').replace(/^(-?)\./, '$10.').replace(/\.(?!\d)/, '');
  return String(Number(json)) === json ? Number(json) : new ExactNumber(json);
}

function typed(text: string, type: Fields): unknown {
  if (type === 'text') return text;
  if (type === 'boolean') return /^(true|yes|on)$/i.test(text) ? true : /^(false|no|off)$/i.test(text) ? false : text;
  if (type !== 'number' && /^(true|false)$/.test(text)) return text === 'true';
  return NUMBER.test(text) ? toNumber(text) : text;
}

/** With `spelled`, a JSON number in a text field becomes text, because the API would shorten 1.10 to 1.1. */
function convert(tree: Tree, fields: Fields, spelled: boolean): unknown {
  switch (tree.type) {
    case 'mapping':
      return Object.fromEntries([...tree.entries].map(([key, { value }]) => [key, convert(value, fieldsOf(fields, key), spelled || key === 'matrix')]));
    case 'list':
      return tree.items.map((item) => convert(item, fields, spelled));
    case 'plain':
      return typed(tree.text, fields);
    case 'number':
      return spelled && fields === 'text' ? tree.text : toNumber(tree.text);
    case 'literal':
      return tree.value;
  }
}

function convertBySchema(tree: Tree, schema: Schema): unknown {
  if (tree.type === 'mapping') return Object.fromEntries([...tree.entries].map(([key, { value }]) => [key, convertBySchema(value, under(schema, key))]));
  return tree.type === 'list' ? tree.items.map((item) => convertBySchema(item, schema)) : convert(tree, plainType(schema), false);
}

/** Keys for anchors and editor settings. */
const isReserved = (key: string): boolean => key.startsWith('x-') || key === '$schema';

/** Reads a definition in the format `moorage: 1`, whose types come from the master. */
export const toFormatDefinition = (root: Tree & { type: 'mapping' }, schema: Schema) =>
  convertBySchema({ ...root, entries: new Map([...root.entries].filter(([key]) => !isReserved(key))) }, schema) as Record<string, unknown>;

/** Leaves out the fields that only the API writes, and the keys reserved for anchors and editor settings. */
export function toDefinition(root: Tree & { type: 'mapping' }, fields: Fields, spelled: boolean): Record<string, unknown> {
  const entries = [...root.entries].filter(([key]) => !isReserved(key) && fieldsOf(fields, key) !== 'output');
  return convert({ ...root, entries: new Map(entries) }, fields, spelled) as Record<string, unknown>;
}
