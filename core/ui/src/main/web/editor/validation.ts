/** Validates a draft while it is typed: first its syntax, then with a dry run on the master. */
import { useEffect, useState } from 'preact/hooks';
import { ApiError } from '../data/http';
import { readText } from '../definitions/reader';
import type { Problem } from '../definitions/syntax';
import { type Definition, type DefinitionKind, type Stored, writeDefinition } from './definitions';
import type { Draft } from './drafts';
import { missingFields } from './json';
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

async function validate(kind: DefinitionKind, { text, base }: Draft): Promise<Validation> {
  const { definition, tree, problems } = readText(text, kind.format);
  if (!definition || !tree) return { state: 'invalid', problems };
  const source = { text, tree };
  if (base && definition[kind.idField] !== base.definition[kind.idField]) {
    return { state: 'invalid', problems: [fieldProblem(source, `/${kind.idField}`, 'This field cannot be changed. Use Clone to create a copy.')] };
  }
  try {
    const preview = await writeDefinition(kind, definition, { base, dryRun: true, force: true });
    // Only the batch framework rejects unknown fields.
    const ignored = kind.format === 'batch' ? [] : missingFields(definition, preview.definition).filter((path) => !isConverted(path, kind, definition));
    const warnings = ignored.map((path) => fieldProblem(source, path, NOT_STORED, 'warning'));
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
