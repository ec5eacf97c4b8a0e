/** Reads the older syntax of the bundled kinds, such as Marathon's and Chronos', with the CLI's table of types. */
import catalog from '../../../../../cli/src/main/resources/io/moorage/cli/workload/definition/fields.json';
import { type Fields, toDefinition } from '../definitions/fields';
import { InvalidText, type Tree, type Warn } from '../definitions/syntax';

// A workflow's step also has the fields of a job.
const { kind: _kind, steps, parameters: _parameters, ...job } = catalog.batch;
const FORMATS = new Map<string, Fields>(Object.entries({ ...catalog, batch: { ...catalog.batch, steps: { ...steps, ...job } }, pool: { id: 'text', role: 'text' } }));

type Mapping = Tree & { type: 'mapping' };

/** Apps and pods share a route, so the fields decide between them. */
function actualFormat({ entries }: Mapping, format: string): string {
  if (format !== 'service' && format !== 'pod') return format;
  return entries.has('containers') && !['cmd', 'args', 'command', 'container'].some((key) => entries.has(key)) ? 'pod' : 'service';
}

export function readOlder(tree: Mapping, expected: string, warn: Warn): Record<string, unknown> {
  const format = actualFormat(tree, expected);
  const { kind, ...definition } = toDefinition(tree, FORMATS.get(format) ?? {}, format === 'cron');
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
