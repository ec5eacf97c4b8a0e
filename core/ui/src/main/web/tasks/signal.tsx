import { Field, FormDialog, toast } from '../components';
import { call } from '../data/http';
import { shortTaskId } from '../format';
import type { SignalRequest } from '../schema';
import { taskPath } from './api';

const COMMON = ['HUP', 'USR1', 'USR2', 'QUIT', 'INT', 'TERM'];

export function SignalDialog({ frameworkId, taskId, onClose }: { frameworkId: string; taskId: string; onClose: () => void }) {
  const submit = async (values: FormData) => {
    const body: SignalRequest = { signal: String(values.get('signal')).trim() };
    await call('POST', `${taskPath(frameworkId, taskId)}/signal`, body);
    toast(`Sent signal ${body.signal}.`);
  };
  return (
    <FormDialog title={`Signal ${shortTaskId(taskId)}`} submit="Send signal" onSubmit={submit} onClose={onClose}>
      <p>The task's main process receives the signal. A program that does not handle it usually exits.</p>
      <Field label="Signal name or number" hint="Many servers reload their configuration at HUP.">
        <input name="signal" list="signals" required autocomplete="off" placeholder="HUP" />
      </Field>
      <datalist id="signals">
        {COMMON.map((name) => (
          <option value={name} />
        ))}
      </datalist>
    </FormDialog>
  );
}
