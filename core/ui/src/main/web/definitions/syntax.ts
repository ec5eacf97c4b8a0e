/** The syntax tree of a definition in YAML or JSON, before its unquoted values get their types. */

export interface Span {
  from: number;
  to: number;
}

export type Tree = Span &
  (
    | { type: 'mapping'; entries: Map<string, Entry> }
    | { type: 'list'; items: Tree[] }
    /** Unquoted YAML, or a JSON number as it was written. */
    | { type: 'plain' | 'number'; text: string }
    /** A block has its lines below its first, as they are. */
    | { type: 'literal'; value: string | boolean | null; block?: boolean }
  );

export interface Entry {
  key: Span;
  value: Tree;
}

export interface Problem extends Span {
  severity: 'error' | 'warning';
  message: string;
  /** The line, and the field's path if there is one; empty for the whole definition. */
  where: string;
}

/** As in the CLI. */
export const DEPTH_MAX = 64;

export class InvalidText extends Error {
  constructor(
    readonly span: Span,
    message: string,
  ) {
    super(message);
  }
}

export type Warn = (span: Span, message: string) => void;

export const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length;

/** The last of two equal keys wins. */
export function addEntry(entries: Map<string, Entry>, name: string, entry: Entry, warn: Warn): void {
  if (entries.has(name)) warn(entry.key, `Duplicate key '${name}' overrides the earlier value.`);
  entries.set(name, entry);
}
