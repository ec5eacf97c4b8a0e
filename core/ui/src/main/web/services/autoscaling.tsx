import { Card, ClientTable, type Column, Facts, Loaded, Time } from '../components';
import { useData } from '../data/use-data';
import { formatDuration, plural } from '../format';
import { type Service, servicePath } from './api';
import { Requests, type RequestState } from './requests';

interface Decision {
  at: string;
  from: number;
  to: number;
  reason: string;
}

const COLUMNS: Column<Decision>[] = [
  { id: 'at', title: 'When', value: (row) => row.at, cell: (row) => <Time iso={row.at} /> },
  { id: 'to', title: 'Instances', value: (row) => row.to, cell: (row) => `${row.from} → ${row.to}` },
  { id: 'reason', title: 'Reason', value: (row) => row.reason },
];

export function Autoscaling({ id, settings }: { id: string; settings: NonNullable<Service['autoscale']> }) {
  const result = useData<{ status: string; decisions: Decision[] } & (RequestState | { requests?: undefined })>(servicePath('autoscale', id));
  return (
    <Loaded result={result}>
      {(state) => (
        <>
          <Card>
            <Facts
              items={[
                ['Status', state.status],
                ['Range', `${settings.minInstances} to ${settings.maxInstances} instances`],
                ['Concurrency', settings.concurrency && `${plural(settings.concurrency, 'request')} for each instance`],
                ['Sleeps after', settings.idleSeconds ? formatDuration(settings.idleSeconds) : undefined],
                ['CPU target', settings.cpuPercent && `${settings.cpuPercent}% of the request`],
                ['Memory target', settings.memPercent && `${settings.memPercent}% of the request`],
              ]}
            />
          </Card>
          {state.requests && <Requests {...state} />}
          <ClientTable
            title="Decisions"
            prefix="decisions."
            columns={COLUMNS}
            rows={state.decisions}
            rowKey={(row) => `${row.at} ${row.to}`}
            defaultSort="-at"
            empty="Autoscaling has not changed the number of instances yet."
          />
        </>
      )}
    </Loaded>
  );
}
