/** Validates a draft while it is typed: first its syntax, then with a dry run on the master. */
import { useEffect, useState } from 'preact/hooks';
import { ApiError } from '../data/http';
import { readText } from '../definitions/reader';
import type { Problem } from '../definitions/syntax';
import { type Definition, type Stored, type Syntax, syntaxOf } from './definitions';
import type { Draft } from './drafts';
import { fieldProblem, serverProblems } from './problems';

const TYPING_PAUSE_MILLIS = 400;
const RETRY_MILLIS = 1_500;
const NOT_STORED = 'This field will not be stored as written. It is misspelled, deprecated or set to its default.';

export interface Accepted {
  syntax: Syntax;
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

async function validate(kind: string, { text, base }: Draft): Promise<Validation> {
  const { tree, definition: untyped = {}, problems } = readText(text, kind);
  if (!tree) return { state: 'invalid', problems };
  const source = { text, tree };
  const syntax = syntaxOf(kind, untyped);
  try {
    const definition = (await syntax.read(text, kind)).definition!;
    const fixed = base && syntax.fixedField(definition, base);
    if (fixed) return { state: 'invalid', problems: [fieldProblem(source, ...fixed)] };
    const preview = await syntax.write(definition, { base, dryRun: true, force: true });
    const warnings = syntax.ignoredFields(definition, preview.definition).map((path) => fieldProblem(source, path, NOT_STORED, 'warning'));
    warnings.push(...(preview.warnings ?? []).map((warning) => fieldProblem(source, '/', warning, 'warning')));
    return { state: 'valid', accepted: { syntax, definition, preview }, problems: [...problems, ...warnings] };
  } catch (error) {
    if (!(error instanceof ApiError) || error.status > 500 || error.status === 429) return { state: 'offline', problems: [] };
    if (error.status === 412 && base) return { state: 'conflict', problems: [] };
    return { state: 'invalid', problems: [...serverProblems(source, error), ...problems] };
  }
}

export function useValidation(kind: string, draft: Draft): Validation {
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
