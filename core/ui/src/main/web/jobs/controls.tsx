import { ActionButton, DialogButton, Field, FormDialog, toast } from '../components';
import { call } from '../data/http';
import { useRights } from '../data/rights';
import { Explain } from '../frameworks/explain';
import { href, navigate } from '../shell/router';
import { runNow, setDisabled } from './actions';
import { type CronJob, jobPath } from './api';

export function JobControls({ job: { name, disabled, finished, scheduled } }: { job: CronJob }) {
  return (
    <>
      <ActionButton label="Run now" class="primary" run={() => runNow(name)} />
      <DialogButton text="Run with parameters">{(close) => <ParametersDialog name={name} onClose={close} />}</DialogButton>
      {scheduled && <DialogButton text="Backfill">{(close) => <BackfillDialog name={name} onClose={close} />}</DialogButton>}
      <a class="button" href={href(['jobs', name, 'edit'])}>
        Edit
      </a>
      {!finished && <ActionButton label={disabled ? 'Resume' : 'Suspend'} run={() => setDisabled(name, !disabled)} />}
      <ActionButton
        label="Remove"
        class="danger"
        question={{
          title: `Remove ${name}?`,
          text: 'Running tasks will be killed, and the job and its history will be deleted.',
          action: 'Remove job',
        }}
        run={() => call('DELETE', jobPath('job', name)).then(() => navigate(['jobs']))}
      />
    </>
  );
}

/** The actions on runs that are active or waiting. */
export function ActivityControls({ job: { name, active, queued, backfills } }: { job: CronJob }) {
  const mayChange = useRights().changesKind('cron');
  return (
    <>
      {queued > 0 && <Explain plugin="cron" id={name} />}
      {mayChange && backfills.length > 0 && <ActionButton label="Cancel backfill" run={() => call('DELETE', jobPath('backfill', name))} />}
      {mayChange && active + queued > 0 && (
        <ActionButton
          label="Cancel runs"
          class="danger"
          question={{
            title: `Cancel the runs of ${name}?`,
            text: 'Running tasks will be killed and waiting runs dropped. The schedule continues.',
            action: 'Cancel all runs',
          }}
          run={() => call('DELETE', jobPath('task/kill', name))}
        />
      )}
    </>
  );
}

interface DialogProps {
  name: string;
  onClose: () => void;
}

function parseParameter(line: string): [string, string] {
  const equals = line.indexOf('=');
  if (equals < 0) throw new Error(`Write “${line}” as NAME=VALUE.`);
  return [line.slice(0, equals).trim(), line.slice(equals + 1)];
}

function ParametersDialog({ name, onClose }: DialogProps) {
  const submit = async (form: FormData) => {
    const lines = String(form.get('parameters'))
      .split(/\r?\n/)
      .filter((line) => line.trim());
    await call('POST', jobPath('run', name), { parameters: Object.fromEntries(lines.map(parseParameter)) });
    toast('The run is queued.');
  };
  return (
    <FormDialog title={`Run ${name}`} submit="Start run" onSubmit={submit} onClose={onClose}>
      <Field label="Environment variables" hint="One NAME=VALUE per line, for this run only.">
        <textarea name="parameters" class="mono" rows={4} required spellcheck={false} />
      </Field>
    </FormDialog>
  );
}

function BackfillDialog({ name, onClose }: DialogProps) {
  const submit = (form: FormData) =>
    call('POST', jobPath('backfill', name), Object.fromEntries(form)).then(() => toast('The backfill is queued.'));
  return (
    <FormDialog title={`Backfill ${name}`} submit="Start backfill" onSubmit={submit} onClose={onClose}>
      <p>The job will run once for each scheduled time on these days, oldest first.</p>
      <Field label="First day">
        <input name="from" type="date" required />
      </Field>
      <Field label="Last day">
        <input name="to" type="date" required />
      </Field>
    </FormDialog>
  );
}
