/** Reads JSON, which may have comments and trailing commas. */
import { type Node, type ParseError, parseTree, printParseErrorCode } from 'jsonc-parser';
import { checkPasted } from './pasted';
import { DEPTH_MAX, type Entry, InvalidText, type Span, type Tree, type Warn, addEntry } from './syntax';

export const looksLikeJson = (text: string): boolean => /^(\s|(\/\/|#).*\n)*(\{|\[|\/\*)/.test(text);

const spanOf = ({ offset, length }: { offset: number; length: number }): Span => ({ from: offset, to: offset + length });

export function readJson(text: string, warn: Warn): Tree | undefined {
  const errors: ParseError[] = [];
  const root = parseTree(text.replace(/(?<=^|\n)[ \t]*#[^\n]*/g, (comment) => ' '.repeat(comment.length)), errors, { allowTrailingComma: true });
  if (errors[0]) {
    checkPasted(text, [], errors[0].offset);
    const words = printParseErrorCode(errors[0].error).replace(/\B[A-Z]/g, ' $&');
    throw new InvalidText(spanOf(errors[0]), `Invalid JSON: ${words.toLowerCase()}.`);
  }
  const read = (node: Node, depth: number): Tree => {
    const span = spanOf(node);
    const { type, children = [] } = node;
    if (depth > DEPTH_MAX) throw new InvalidText(span, 'Values are nested too deeply.');
    if (type === 'array') return { ...span, type: 'list', items: children.map((item) => read(item, depth + 1)) };
    if (type === 'number') return { ...span, type, text: text.slice(span.from, span.to) };
    if (type !== 'object') return { ...span, type: 'literal', value: node.value };
    const entries = new Map<string, Entry>();
    for (const [key, value] of children.map((property) => property.children as [Node, Node])) {
      addEntry(entries, key.value, { key: spanOf(key), value: read(value, depth + 1) }, warn);
    }
    return { ...span, type: 'mapping', entries };
  };
  return root && read(root, 0);
}
