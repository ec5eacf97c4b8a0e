/** Turns the text of one definition into the JSON that `moor run` sends for it. */
import { readOlder } from '../importers/reader';
import { toFormatDefinition } from './fields';
import { looksLikeJson, readJson } from './json-reader';
import type { Schema } from './schema';
import { InvalidText, type Problem, type Span, type Tree, type Warn, lineAt } from './syntax';
import { readYaml } from './yaml-reader';

export interface Reading {
  /** Both are absent if a problem is an error. */
  definition?: Record<string, unknown>;
  tree?: Tree;
  problems: Problem[];
}

/** A text with `moorage` takes its types from `schema`, and any other from the importer of `kind`. */
export function readText(text: string, kind: string, schema: Schema = {}): Reading {
  const problem = (severity: Problem['severity'], { from, to }: Span, message: string): Problem => {
    return { severity, message, where: `Line ${lineAt(text, from)}`, from: Math.min(from, text.length), to: Math.min(to, text.length) };
  };
  const warnings = new Map<number, Problem>(); // An anchor is read again for each alias.
  const warn: Warn = (span, message) => void warnings.set(span.from, problem('warning', span, message));
  try {
    const tree = looksLikeJson(text) ? readJson(text, warn) : readYaml(text, warn);
    if (tree?.type !== 'mapping') throw new InvalidText(tree ?? { from: 0, to: 0 }, "Expected one definition, with fields such as 'id: web'.");
    const definition = tree.entries.has('moorage') ? toFormatDefinition(tree, schema) : readOlder(tree, kind, warn);
    return { tree, definition, problems: [...warnings.values()] };
  } catch (error) {
    if (error instanceof InvalidText) return { problems: [problem('error', error.span, error.message)] };
    // The parsers recurse, and browsers name a stack overflow differently.
    return { problems: [problem('error', { from: 0, to: 0 }, `Cannot read the definition: ${(error as Error).message}`)] };
  }
}
