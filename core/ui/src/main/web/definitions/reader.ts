/** Turns the text of one definition into the JSON that `moor run` sends for it. */
import { type Format, toDefinition, toNativeDefinition } from './fields';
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

type Mapping = Tree & { type: 'mapping' };

/** Apps and pods share a route, so the fields decide between them. */
function actualFormat({ entries }: Mapping, format: Format): Format {
  if (format !== 'service' && format !== 'pod') return format;
  return entries.has('containers') && !['cmd', 'args', 'command', 'container'].some((key) => entries.has(key)) ? 'pod' : 'service';
}

function interpret(tree: Mapping, expected: Format, warn: Warn): Record<string, unknown> {
  const format = actualFormat(tree, expected);
  const { kind, ...definition } = toDefinition(tree, format);
  if (kind != null && kind !== format) {
    throw new InvalidText(tree.entries.get('kind')!.value, `This editor is for the kind '${format}'. Choose another kind, or use 'moor run FILE'.`);
  }
  if (format === 'cron' && 'id' in definition && !('name' in definition)) {
    definition.name = definition.id;
    delete definition.id;
  }
  const revocable = tree.entries.get('revocable');
  if (revocable && (format === 'service' || format === 'pod')) {
    warn(revocable.key, "'revocable' is ignored: services always run on regular resources.");
    delete definition.revocable;
  }
  return definition;
}

/** A text with `moorage` takes its types from `schema`, and any other from `format`. */
export function readText(text: string, format: Format, schema: Schema = {}): Reading {
  const problem = (severity: Problem['severity'], { from, to }: Span, message: string): Problem => {
    return { severity, message, where: `Line ${lineAt(text, from)}`, from: Math.min(from, text.length), to: Math.min(to, text.length) };
  };
  const warnings = new Map<number, Problem>(); // An anchor is read again for each alias.
  const warn: Warn = (span, message) => void warnings.set(span.from, problem('warning', span, message));
  try {
    const tree = looksLikeJson(text) ? readJson(text, warn) : readYaml(text, warn);
    if (tree?.type !== 'mapping') throw new InvalidText(tree ?? { from: 0, to: 0 }, "Expected one definition, with fields such as 'id: web'.");
    const definition = tree.entries.has('moorage') ? toNativeDefinition(tree, schema) : interpret(tree, format, warn);
    return { tree, definition, problems: [...warnings.values()] };
  } catch (error) {
    if (error instanceof InvalidText) return { problems: [problem('error', error.span, error.message)] };
    // The parsers recurse, and browsers name a stack overflow differently.
    return { problems: [problem('error', { from: 0, to: 0 }, `Cannot read the definition: ${(error as Error).message}`)] };
  }
}
