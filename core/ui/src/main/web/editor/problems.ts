/** Locates syntax errors and the master's errors in the text of a definition. */
import { type Node, type ParseError, findNodeAtLocation, parseTree, printParseErrorCode } from 'jsonc-parser';
import type { ApiError } from '../data/http';

export interface Problem {
  severity: 'error' | 'warning';
  message: string;
  /** A field's path or a line number; empty for the whole definition. */
  where: string;
  from: number;
  to: number;
}

export function syntaxProblem(text: string): Problem | undefined {
  const errors: ParseError[] = [];
  const root = parseTree(text, errors, { disallowComments: true });
  if (!errors[0]) return root?.type === 'object' ? undefined : fieldProblem(text, '', 'The definition must be a JSON object.');
  const { error, offset, length } = errors[0];
  const words = printParseErrorCode(error)
    .replace(/\B[A-Z]/g, ' $&')
    .toLowerCase();
  const where = `Line ${text.slice(0, offset).split('\n').length}`;
  return { severity: 'error', message: `Invalid JSON: ${words}.`, where, from: offset, to: offset + length };
}

/** Finds a path such as /steps/0/name or /healthChecks(0)/path, or else the deepest part of it that exists. */
function locate(root: Node, path: string): Node {
  let node = root;
  for (const part of path.split(/[/()]/).filter(Boolean)) {
    const child = findNodeAtLocation(node, [node.type === 'array' ? Number(part) : part]);
    if (!child) break;
    node = child;
  }
  return node;
}

export function fieldProblem(text: string, path: string, message: string, severity: Problem['severity'] = 'error'): Problem {
  const root = parseTree(text);
  const { offset = 0, length = 0, children } = root ? locate(root, path) : {};
  return { severity, message, where: path === '/' ? '' : path, from: offset, to: offset + (children ? 1 : length) };
}

/** Spells out Marathon's error codes. */
const readable = (message: string): string =>
  message
    .replace(/^error\.expected\.(?:js)?(\w+)$/, 'Wrong type: expected $1.')
    .replace(/^error\.path\.missing$/, 'This field is required.');

export function serverProblems(text: string, { body, message }: ApiError): Problem[] {
  if (Array.isArray(body.details) && body.details.length > 0) {
    return body.details.map(({ path = '', errors = [] }) => fieldProblem(text, path, errors.map(readable).join(' ')));
  }
  // Chronos' errors name the field in the message.
  const [, field = '', path = `/${field}`] = /^Field '([^']+)'(?: \(at (\S+)\))?/.exec(message) ?? [];
  return [fieldProblem(text, path, message)];
}
