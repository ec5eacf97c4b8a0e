/** Locates the master's errors in the text of a definition. */
import type { ApiError } from '../data/http';
import { type Problem, type Span, type Tree, lineAt } from '../definitions/syntax';

export interface Source {
  text: string;
  tree: Tree;
}

/** The child that a path starts with, and the rest of the path. A key can contain slashes, so the longest one wins. */
function step(tree: Tree, path: string): [place: Span, child: Tree, rest: string] | undefined {
  if (tree.type === 'list') {
    const [matched, index] = /^[/(](\d+)\)?/.exec(path) ?? [''];
    const item = tree.items[Number(index)];
    return item && [{ from: item.from, to: item.from + 1 }, item, path.slice(matched.length)];
  }
  if (tree.type !== 'mapping') return undefined;
  const [found] = [...tree.entries]
    .filter(([name]) => path.startsWith(`/${name}`) && /^($|[/(])/.test(path.slice(name.length + 1)))
    .sort(([a], [b]) => b.length - a.length);
  return found && [found[1].key, found[1].value, path.slice(found[0].length + 1)];
}

/** Narrows a file's block to the line that an error in its template names. */
function templateLine(text: string, file: Tree, message: string): Span | undefined {
  const block = file.type === 'mapping' ? file.entries.get('text')?.value : file;
  const number = Number(/Line (\d+) of the template/.exec(message)?.[1]);
  if (block?.type !== 'literal' || !block.block || !number) return undefined;
  const lines = text.slice(block.from, block.to).split('\n', number + 1);
  const to = block.from + lines.join('\n').length;
  return { from: to - lines.at(-1)!.trimStart().length, to };
}

/** Finds a path such as /steps/0/name or /healthChecks(0)/path, or else the deepest part of it that exists. */
function locate(tree: Tree, path: string, place?: Span): [node: Tree, span: Span | undefined] {
  const next = step(tree, path);
  if (next) return locate(next[1], next[2], next[0]);
  return [tree, tree.type === 'mapping' || tree.type === 'list' || tree.from === tree.to ? place : tree];
}

export function fieldProblem({ text, tree }: Source, path: string, message: string, severity: Problem['severity'] = 'error'): Problem {
  // A missing field, or any other error of the whole definition, is marked where the definition starts.
  const [node, place] = locate(tree, path, severity === 'error' ? { from: tree.from, to: tree.from + 1 } : undefined);
  const span = templateLine(text, node, message) ?? place;
  const where = [span && `Line ${lineAt(text, span.from)}`, path !== '/' && path].filter(Boolean).join(', ');
  return { severity, message, where, from: span?.from ?? 0, to: span?.to ?? 0 };
}

/** Spells out Marathon's error codes. */
const readable = (message: string): string =>
  message
    .replace(/^error\.expected\.(?:js)?(\w+)$/, 'Wrong type: expected $1.')
    .replace(/^error\.path\.missing$/, 'This field is required.');

export function serverProblems(source: Source, { body, message, status }: ApiError): Problem[] {
  if (Array.isArray(body.details) && body.details.length > 0) {
    return body.details.map(({ path = '', errors = [] }) => fieldProblem(source, path, errors.map(readable).join(' ')));
  }
  // Chronos' errors name the field in the message. A new workload gets 412 if its ID is taken.
  const unnamed = message.startsWith('Invalid schedule') ? 'schedule' : status === 412 ? 'id' : '';
  const [, field = unnamed, path = `/${field}`] = /^Field '([^']+)'(?: \(at (\S+)\))?/.exec(message) ?? [];
  return [fieldProblem(source, path, message)];
}
