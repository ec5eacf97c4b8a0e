/** Writes definitions as YAML that the console and the CLI read back unchanged. */
import { Document, Scalar, type ScalarTag, isPair, isScalar, visit } from 'yaml';
import { ExactNumber } from '../data/exact-number';
import { NUMBER } from './fields';
import { looksPasted } from './pasted';
import { readText } from './reader';

/** Characters that are invisible, or that a YAML parser rejects or takes for a line break. */
const UNPRINTABLE = /[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g;

const exactNumber: ScalarTag = {
  tag: '!exact',
  default: true,
  identify: (value) => value instanceof ExactNumber,
  createNode: (_, value) => Object.assign(new Scalar(value), { value }),
  resolve: (text) => text,
  stringify: ({ value }) => (value as ExactNumber).text,
};

/** Parsers disagree about blocks that begin or end with a line of blanks. */
const needsQuotes = (text: string): boolean => text.search(UNPRINTABLE) >= 0 || text === '<<' || NUMBER.test(text) || /^\s*$|^\n*[ \t]+\n|^\n*\t|\n[ \t]+\n*$/.test(text);

function isFileText(path: readonly unknown[]): boolean {
  const [key, parent, grandparent] = path.filter(isPair).map((pair) => (isScalar(pair.key) ? pair.key.value : '')).reverse();
  return parent === 'files' || (grandparent === 'files' && key === 'text');
}

export function toYaml(value: unknown): string {
  // Quotes whatever YAML 1.1 or 1.2 would not take for text, such as no, 010 and dates.
  const document = new Document(value, { compat: 'yaml-1.1', customTags: [exactNumber], aliasDuplicateObjects: false });
  visit(document, {
    Scalar(position, node, path) {
      if (typeof node.value !== 'string') return;
      if (needsQuotes(node.value) || (!node.value.includes('\n') && looksPasted(node.value)) || (position === 'key' && node.value.includes('\n'))) node.type = Scalar.QUOTE_DOUBLE;
      else if (position === 'value' && (isFileText(path) || node.value.includes('\n'))) node.type = Scalar.BLOCK_LITERAL;
    },
  });
  return document
    .toString({ lineWidth: 0, blockQuote: 'literal', doubleQuotedAsJSON: true })
    .replace(UNPRINTABLE, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** The text to edit. It is JSON if YAML would change a value, such as a number in a field that takes text. */
export function toEditableText(definition: unknown, kind: string): string {
  const [yaml, json] = [toYaml(definition), JSON.stringify(definition, null, 2)];
  const meaning = (text: string) => JSON.stringify(readText(text, kind).definition);
  return meaning(yaml) === meaning(json) ? yaml : json;
}
