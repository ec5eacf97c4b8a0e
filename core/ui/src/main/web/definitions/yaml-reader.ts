/** Reads YAML by the rules of the CLI's YamlReader. The library only parses; it does not guess types. */
import { type Alias, type Document, type Node, type Pair, type Scalar, type YAMLError, isAlias, isMap, isScalar, isSeq, parseAllDocuments, visit } from 'yaml';
import { checkPasted } from './pasted';
import { DEPTH_MAX, type Entry, InvalidText, type Span, type Tree, type Warn, addEntry } from './syntax';

/** Limits how many values aliases may add. It is lower than the CLI's limit because the text is read while it is typed. */
const EXPANSION_MAX = 100_000;
const TAGS = /^tag:yaml\.org,2002:(str|int|float|bool|null|map|seq)$/;
const NULL = /^(|~|null|Null|NULL)$/;
const ADVICE = "Check the indentation, and quote values that contain ': ' or start with a symbol.";

const spanOf = ({ range }: Node): Span => ({ from: range![0], to: range![1] });

function quotedValues(documents: Document[]): Span[] {
  const spans: Span[] = [];
  documents.forEach((document) => visit(document, { Scalar: (_, node) => void (node.type !== 'PLAIN' && node.range && spans.push(spanOf(node))) }));
  return spans;
}

/** The parser reports some mistakes where it notices them, which is not where they can be corrected. */
function mistakeOf(text: string, document: Document, { code, message, pos: [from, to] }: YAMLError): Span {
  const unclosed = code === 'MISSING_CHAR' && message.includes('quote') && quotedValues([document]).find((span) => span.from <= from && from <= span.to);
  if (unclosed) return { from: unclosed.from, to: unclosed.from + 1 };
  // A key that is indented too far continues the value of the line before it.
  const joined = document.errors.find((other) => other.code === 'MULTILINE_IMPLICIT_KEY' && other.pos[0] === from)?.pos[1];
  if (code === 'BLOCK_AS_IMPLICIT_KEY' && joined) return { from: text.lastIndexOf('\n', joined - 1) + 1, to: joined };
  return { from, to };
}

export function readYaml(text: string, warn: Warn): Tree | undefined {
  const options = { schema: 'failsafe', merge: false, resolveKnownTags: false, uniqueKeys: false, prettyErrors: false };
  const documents = parseAllDocuments(text, options);
  checkPasted(text, quotedValues(documents), documents.flatMap(({ errors }) => errors)[0]?.pos[1] ?? text.length);
  const trees = documents.flatMap((document) => {
    const [error] = document.errors;
    if (error) throw new InvalidText(mistakeOf(text, document, error), `Invalid YAML: ${error.message}. ${ADVICE}`);
    const tree = new Reader(text, document, warn).value(document.contents, { from: 0, to: 0 }, 0);
    return tree.type === 'literal' && tree.value === null ? [] : [tree];
  });
  if (trees[1]) throw new InvalidText(trees[1], "The editor takes one definition. Submit several with 'moor run FILE'.");
  return trees[0];
}

class Reader {
  private readonly targets = new Map<Alias, Node | undefined>();
  private valuesLeft: number;

  constructor(
    text: string,
    document: Document,
    private readonly warn: Warn,
  ) {
    this.valuesLeft = text.length + EXPANSION_MAX;
    const anchors = new Map<string, Node>();
    visit(document, {
      Alias: (_, alias) => void this.targets.set(alias, anchors.get(alias.source)),
      Value: (_, node) => void (node.anchor && anchors.set(node.anchor, node)),
    });
  }

  /** An absent node is null at the place of its parent. */
  value(node: unknown, parent: Span, depth: number): Tree {
    if (!(isAlias(node) || isMap(node) || isSeq(node) || isScalar(node))) return { ...parent, type: 'literal', value: null };
    const span = spanOf(node);
    if (depth > DEPTH_MAX) throw new InvalidText(span, 'Values are nested too deeply, or an alias refers to itself.');
    if (--this.valuesLeft < 0) throw new InvalidText(span, 'Aliases expand to too many values.');
    if (isAlias(node)) {
      const target = this.targets.get(node);
      if (!target) throw new InvalidText(span, "The alias has no anchor. Quote values that start with '*'.");
      return this.value(target, span, depth);
    }
    if (node.tag && !TAGS.test(node.tag)) throw new InvalidText(span, "The YAML tag is not supported. Quote values that start with '!'.");
    if (isMap(node)) return { ...span, type: 'mapping', entries: this.entries(node.items, span, depth + 1) };
    if (isSeq(node)) return { ...span, type: 'list', items: node.items.map((item) => this.value(item, span, depth + 1)) };
    return this.scalar(node, span);
  }

  private scalar({ type, tag, source: text = '' }: Scalar, span: Span): Tree {
    if (tag ? tag.endsWith(':str') : type !== 'PLAIN') return { ...span, type: 'literal', value: text, block: type === 'BLOCK_LITERAL' };
    return NULL.test(text) ? { ...span, type: 'literal', value: null } : { ...span, type: 'plain', text };
  }

  private entries(pairs: Pair[], span: Span, depth: number): Map<string, Entry> {
    const entries = new Map<string, Entry>();
    const inherited: [string, Entry][] = [];
    for (const pair of pairs) {
      const key = this.value(pair.key, span, depth);
      const value = this.value(pair.value, key, depth);
      if (key.type === 'mapping' || key.type === 'list') throw new InvalidText(key, "A key must be text. Quote values that start with '{' or '['.");
      if (key.type === 'plain' && key.text === '<<') {
        for (const parent of value.type === 'list' ? value.items : [value]) {
          if (parent.type !== 'mapping') throw new InvalidText(key, "'<<' needs a mapping or a list of mappings.");
          inherited.push(...parent.entries);
        }
      } else {
        const name = isScalar(pair.key) ? (pair.key.source ?? '') : key.type === 'literal' ? String(key.value) : key.text;
        addEntry(entries, name, { key: { from: key.from, to: key.to }, value }, this.warn);
      }
    }
    inherited.forEach(([name, entry]) => entries.has(name) || entries.set(name, entry));
    return entries;
  }
}
