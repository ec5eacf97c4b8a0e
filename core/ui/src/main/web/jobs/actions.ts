import { call } from '../data/http';
import { KINDS, readDefinition, writeDefinition } from '../editor/definitions';
import { jobPath } from './api';

export const runNow = (name: string) => call('PUT', jobPath('job', name));

export async function setDisabled(name: string, disabled: boolean): Promise<void> {
  const base = await readDefinition(KINDS.cron, name);
  await writeDefinition(KINDS.cron, { ...base.definition, disabled }, { base });
}
