/** The syntaxes in which definitions are read, validated and stored. The rest of the editor does not ask which one it has. */
import type { Reading } from '../definitions/reader';
import { importerOf } from '../importers/syntaxes';
import { type Described, FORMAT } from './format';

export type Definition = Record<string, unknown>;

export interface Stored {
  definition: Definition;
  /** Absent if the older syntax has no revisions. */
  revision?: string;
  nextSlots?: string[];
  /** The steps of a workflow that a write changes. */
  corrected?: string[];
  /** The stored workload in the format `moorage: 1`, whichever syntax defines it. */
  described?: Described;
  /** The rest is the result of a write in that format. */
  id?: string;
  changed?: boolean;
  before?: Definition;
  warnings?: string[];
}

export interface WriteOptions {
  /** The definition to replace; absent for a new workload. */
  base?: Stored;
  dryRun?: boolean;
  force?: boolean;
}

export interface Syntax {
  idField: string;
  /** Whether a dry run returns the definition with its defaults. */
  showsDefaults: boolean;
  /** The kind of the workload that a definition creates. */
  kindOf(definition: Definition): string;
  /** Reads a text, and gives its unquoted values their types. */
  read(text: string, kind: string): Promise<Reading>;
  /** Fails with 412 unless the base is the stored definition. */
  write(definition: Definition, options: WriteOptions): Promise<Stored>;
  /** The path and message of a change that an edit cannot make. */
  fixedField(definition: Definition, base: Stored): [path: string, message: string] | undefined;
  /** The paths of the fields that a write would drop without an error. */
  ignoredFields(definition: Definition, preview: Definition): string[];
  /** A stored definition in this syntax, if it has one. */
  express(stored: Stored): Definition | undefined;
  copy(definition: Definition): Definition;
}

/** The syntax of a definition that the user gave for a kind. */
export const syntaxOf = (kind: string, definition: Definition): Syntax => ('moorage' in definition ? FORMAT : importerOf(kind));
