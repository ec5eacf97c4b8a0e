/** The dialogs that choose a report's dates and prices. */
import { DialogButton, Field, FormDialog } from '../components';
import { call, type Query, withQuery } from '../data/http';
import type { UsagePrices } from '../schema';
import { setQuery, useRoute } from '../shell/router';
import { PeriodPicker } from './plots';

const DAY_MILLIS = 86_400_000;
const PRICE_LABELS = { cpus: 'CPU-hour', mem: 'GiB-hour of memory', disk: 'GiB-hour of disk', gpus: 'GPU-hour', currency: 'Currency' };

const day = (millis: number): string => new Date(millis).toISOString().slice(0, 10);

/** Lets the master validate the parameters, so that an error appears in the dialog. */
async function apply(query: Query): Promise<void> {
  await call('GET', withQuery('/moorage/v1/usage/report', { ...query, by: 'role', limit: 0 }));
  setQuery(query);
}

export function ReportControls({ from, prices }: { from: string; prices?: UsagePrices }) {
  return (
    <>
      <PeriodPicker value={from} onChange={(age) => setQuery({ from: age, to: undefined })} />
      <DialogButton text="Dates">{(close) => <DatesDialog onClose={close} />}</DialogButton>
      <DialogButton text="Prices">{(close) => <PricesDialog prices={prices} onClose={close} />}</DialogButton>
    </>
  );
}

function DatesDialog({ onClose }: { onClose: () => void }) {
  const today = day(Date.now());
  const { query } = useRoute();
  const [from = '', to = ''] = ['from', 'to'].map((name) => /^\d{4}-\d\d-\d\d$/.exec(query.get(name) ?? '')?.[0]);
  const submit = (form: FormData) => apply({ from: String(form.get('first')), to: day(Date.parse(String(form.get('last'))) + DAY_MILLIS) });
  return (
    <FormDialog title="Choose dates" submit="Apply" onSubmit={submit} onClose={onClose}>
      <Field label="First day">
        <input type="date" name="first" required defaultValue={from || `${today.slice(0, 8)}01`} />
      </Field>
      <Field label="Last day" hint="Days start at midnight UTC.">
        <input type="date" name="last" required defaultValue={Date.parse(to) ? day(Date.parse(to) - DAY_MILLIS) : today} />
      </Field>
    </FormDialog>
  );
}

function PricesDialog({ prices, onClose }: { prices?: UsagePrices; onClose: () => void }) {
  const names = Object.keys(PRICE_LABELS) as (keyof typeof PRICE_LABELS)[];
  const submit = async (form: FormData) => {
    // Commas separate the prices, and 1,000 could mean one or a thousand.
    const unclear = names.find((name) => String(form.get(name)).includes(','));
    if (unclear) throw new Error(`Write “${PRICE_LABELS[unclear]}” without a comma. A price has a decimal point, as in 0.05.`);
    await apply({ prices: names.flatMap((name) => (form.get(name) ? `${name}=${form.get(name)}` : [])).join() });
  };
  return (
    <FormDialog title="Prices" submit="Apply" onSubmit={submit} onClose={onClose}>
      <p class="muted">
        These prices apply to this page and are kept in its address. Empty all fields to use the prices that the masters were given with <code>--prices</code>.
      </p>
      {names.map((name) => (
        <Field key={name} label={PRICE_LABELS[name]}>
          <input name={name} inputMode={name === 'currency' ? 'text' : 'decimal'} defaultValue={String(prices?.[name] || '')} />
        </Field>
      ))}
    </FormDialog>
  );
}
