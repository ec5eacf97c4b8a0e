import { ApiError, call } from '../data/http';
import { KINDS, type Stored, writeDefinition } from '../editor/definitions';
import { type Described, describedPath } from '../editor/native';
import { jobPath } from './api';

export const runNow = (name: string) => call('PUT', jobPath('job', name));

export async function setDisabled(name: string, disabled: boolean): Promise<void> {
  const described = await call<Described>('GET', describedPath('cron', name)).catch((error: unknown) => {
    if (!(error instanceof ApiError && error.status < 500)) throw error;
  });
  if (described?.converted === false) {
    const { complete } = described;
    const schedule = { ...(complete.schedule as object), suspended: disabled };
    await writeDefinition(KINDS.cron, { ...complete, schedule }, { base: { definition: complete, described } });
    return;
  }
  const base = await call<Stored>('GET', jobPath('definition', name));
  await writeDefinition(KINDS.cron, { ...base.definition, disabled }, { base });
}
