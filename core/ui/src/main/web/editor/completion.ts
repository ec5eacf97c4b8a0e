/** Completes the fields and words of a YAML definition in the format `moorage: 1`. */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { type Schema, forms, under } from '../definitions/schema';

/** The indentation with any list dashes, and the key if the line has one. */
const LINE = /^([ -]*)(?:(["']?)([^\s#].*?)\2:(?: |$))?/;

/** The keys that enclose a column of the next line. A parser cannot tell, because a text that is being typed is invalid. */
function enclosingKeys(lines: string[], column: number): string[] | undefined {
  const keys: string[] = [];
  for (const line of lines.reverse()) {
    const [start, indentation = '', , key] = LINE.exec(line)!;
    if (key === undefined || indentation.length >= column) continue;
    if (/^\s*[^\s#&]/.test(line.slice(start.length))) return undefined; // The next line continues a value.
    keys.unshift(key);
    column = indentation.length;
  }
  return keys;
}

const fieldNames = (schema: Schema): Completion[] =>
  [...new Map(forms(schema).flatMap(({ properties = {} }) => Object.entries(properties)))].map(([label, field]) => ({
    label,
    apply: `${label}: `,
    info: field.description,
  }));

const words = (schema: Schema): Completion[] =>
  [...new Set(forms(schema).flatMap((form) => form.enum ?? (form.type === 'boolean' ? ['true', 'false'] : [])))].map((label) => ({ label }));

export function complete({ state, pos, explicit }: CompletionContext, root: Schema): CompletionResult | null {
  const line = state.doc.lineAt(pos);
  const typed = /^([ -]*)(?:(\w+): +)?(\w*)$/.exec(line.text.slice(0, pos - line.from));
  if (!typed) return null;
  const [, indentation = '', key, word = ''] = typed;
  const keys = enclosingKeys(state.sliceDoc(0, line.from).split('\n'), indentation.length);
  if (!keys || !(word || explicit) || line.text.slice(pos - line.from).trim()) return null;
  const schema = keys.reduce(under, root);
  // A word that is complete would make Enter accept it again, instead of starting a line.
  const options = key ? words(under(schema, key)) : fieldNames(schema);
  return key && options.some(({ label }) => label === word) ? null : { from: pos - word.length, options };
}
