/** Validates a draft while it is typed: first its syntax, then with a dry run on the master. */
import { useEffect, useState } from 'preact/hooks';
import { ApiError } from '../data/http';
import { readText } from '../definitions/reader';
import type { Problem } from '../definitions/syntax';
import { type Definition, type DefinitionKind, type Stored, writeDefinition } from './definitions';
import type { Draft } from './drafts';
import { missingFields } from './json';
import { isNative, readTyped, routeOf } from './native';
import { fieldProblem, serverProblems } from './problems';

const TYPING_PAUSE_MILLIS = 400;
const RETRY_MILLIS = 1_500;
const NOT_STORED = 'This field will not be stored as written. It is misspelled, deprecated or set to its default.';

export interface Accepted {
  definition: Definition;
  /** What the master would store. */
  preview: Stored;
}

export interface Validation {
  state: 'checking' | 'valid' | 'invalid' | 'conflict' | 'offline';
  problems: Problem[];
  accepted?: Accepted;
}

const CHECKING: Validation = { state: 'checking', problems: [] };

/** Whether the master stores the field in an older spelling. If both spellings are there, it ignores the newer one. */
function isConverted(path: string, kind: DefinitionKind, definition: Definition): boolean {
  const container = definition.container as { image?: unknown; docker?: { image?: unknown } } | undefined;
  if (/^(\/containers\/\d+)?\/workdir$/.test(path)) return true;
  if ('containers' in definition) return false;
  if (path === '/image') return !container?.image && !container?.docker?.image;
  return kind.format === 'cron' ? path === '/env' : path === '/command' && !('cmd' in definition) && !('args' in definition);
}

const withoutRoot = (id: unknown) => String(id).replace(/^\//, '');

/** The path and message of a change that an edit cannot make. */
function fixedField(kind: DefinitionKind, definition: Definition, base: Stored): [path: string, message: string] | undefined {
  const clone = 'This field cannot be changed. Use Clone to create a copy.';
  if (!isNative(definition)) {
    if (isNative(base.definition)) return ['/moorage', "This workload is defined in the format 'moorage: 1'. Keep that line."];
    return definition[kind.idField] === base.definition[kind.idField] ? undefined : [`/${kind.idField}`, clone];
  }
  const stored = base.described?.complete;
  if (!stored) return ['/moorage', 'This workload cannot be changed to this format. Remove the field.'];
  if (withoutRoot(definition.id) !== withoutRoot(stored.id)) return ['/id', clone];
  if (routeOf(definition) === routeOf(stored)) return undefined;
  return definition.kind === stored.kind ? ['/schedule', 'A schedule cannot be added or removed. Use Clone to create a copy.'] : ['/kind', clone];
}

async function validate(kind: DefinitionKind, { text, base }: Draft): Promise<Validation> {
  const { tree, problems } = readText(text, kind.format);
  if (!tree) return { state: 'invalid', problems };
  const source = { text, tree };
  try {
    const definition = (await readTyped(text, kind.format)).definition!;
    const fixed = base && fixedField(kind, definition, base);
    if (fixed) return { state: 'invalid', problems: [fieldProblem(source, ...fixed)] };
    const preview = await writeDefinition(kind, definition, { base, dryRun: true, force: true });
    // Only the format and the batch framework reject unknown fields.
    const ignored = isNative(definition) || kind.format === 'batch' ? [] : missingFields(definition, preview.definition).filter((path) => !isConverted(path, kind, definition));
    const warnings = ignored.map((path) => fieldProblem(source, path, NOT_STORED, 'warning'));
    warnings.push(...(preview.warnings ?? []).map((warning) => fieldProblem(source, '/', warning, 'warning')));
    return { state: 'valid', accepted: { definition, preview }, problems: [...problems, ...warnings] };
  } catch (error) {
    if (!(error instanceof ApiError) || error.status > 500 || error.status === 429) return { state: 'offline', problems: [] };
    if (error.status === 412 && base) return { state: 'conflict', problems: [] };
    return { state: 'invalid', problems: [...serverProblems(source, error), ...problems] };
  }
}

export function useValidation(kind: DefinitionKind, draft: Draft): Validation {
  const [latest, setLatest] = useState<{ draft: Draft; validation: Validation }>();
  useEffect(() => {
    let current = true;
    const check = async () => {
      const validation = await validate(kind, draft);
      if (!current) return;
      setLatest({ draft, validation });
      if (validation.state === 'offline') timer = setTimeout(check, RETRY_MILLIS);
    };
    let timer = setTimeout(check, TYPING_PAUSE_MILLIS);
    return () => {
      current = false;
      clearTimeout(timer);
    };
  }, [draft]);
  return latest?.draft === draft ? latest.validation : CHECKING;
}
