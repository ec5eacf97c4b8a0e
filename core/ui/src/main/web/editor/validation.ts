/** Validates a draft while it is typed: first its syntax, then with a dry run on the master. */
import { useEffect, useState } from 'preact/hooks';
import { ApiError } from '../data/http';
import { type Definition, type DefinitionKind, KINDS, type Stored, writeDefinition } from './definitions';
import type { Draft } from './drafts';
import { missingFields } from './json';
import { type Problem, fieldProblem, serverProblems, syntaxProblem } from './problems';

const TYPING_PAUSE_MILLIS = 400;
const RETRY_MILLIS = 1_500;
const NOT_STORED = 'This field will not be stored as written. It is misspelled, deprecated or set to its default.';

export interface Validation {
  state: 'checking' | 'valid' | 'invalid' | 'conflict' | 'offline';
  problems: Problem[];
  /** What the master would store. */
  preview?: Stored;
}

const CHECKING: Validation = { state: 'checking', problems: [] };

async function validate(kind: DefinitionKind, { text, base }: Draft): Promise<Validation> {
  const syntax = syntaxProblem(text);
  if (syntax) return { state: 'invalid', problems: [syntax] };
  const definition = JSON.parse(text) as Definition;
  if (base && definition[kind.idField] !== base.definition[kind.idField]) {
    return {
      state: 'invalid',
      problems: [fieldProblem(text, `/${kind.idField}`, 'This field cannot be changed. Use Clone to create a copy.')],
    };
  }
  try {
    const preview = await writeDefinition(kind, definition, { revision: base?.revision, dryRun: true, force: true });
    // Only the batch framework rejects unknown fields.
    const ignored = kind.page === KINDS.batch.page ? [] : missingFields(definition, preview.definition);
    return { state: 'valid', preview, problems: ignored.map((path) => fieldProblem(text, path, NOT_STORED, 'warning')) };
  } catch (error) {
    if (!(error instanceof ApiError) || error.status > 500 || error.status === 429) return { state: 'offline', problems: [] };
    return error.status === 412 && base ? { state: 'conflict', problems: [] } : { state: 'invalid', problems: serverProblems(text, error) };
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
