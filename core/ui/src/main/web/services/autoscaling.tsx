import { Card, ClientTable, type Column, Facts, Loaded, Time } from '../components';
import { useData } from '../data/use-data';
import { type Service, servicePath } from './api';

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
  const result = useData<{ status: string; decisions: Decision[] }>(servicePath('autoscale', id));
  return (
    <Loaded result={result}>
      {({ status, decisions }) => (
        <>
          <Card>
            <Facts
              items={[
                ['Status', status],
                ['Range', `${settings.minInstances} to ${settings.maxInstances} instances`],
                ['CPU target', settings.cpuPercent && `${settings.cpuPercent}% of the request`],
                ['Memory target', settings.memPercent && `${settings.memPercent}% of the request`],
              ]}
            />
          </Card>
          <ClientTable
            title="Decisions"
            prefix="decisions."
            columns={COLUMNS}
            rows={decisions}
            rowKey={(row) => row.at}
            defaultSort="-at"
            empty="Autoscaling has not changed the number of instances yet."
          />
        </>
      )}
    </Loaded>
  );
}
