/** The plan of a rebalancing, and its progress. */
import { useEffect, useState } from 'preact/hooks';
import { ActionButton, type Column, DialogButton, FormDialog, Notice, Table } from '../components';
import { call, errorMessage, withQuery } from '../data/http';
import { useData } from '../data/use-data';

interface Row {
  workload: string;
  taskId: string;
  host: string;
  to?: string;
  message?: string;
}

interface Rebalancing {
  active: boolean;
  moving: Row[];
  failures: { workload: string; message: string }[];
  /** Absent while the master looks for free room. */
  plan?: { moves: Row[]; stays: Row[]; truncated: boolean };
}

const COLUMNS: Column<Row>[] = [
  { id: 'workload', title: 'Workload', cell: (row) => row.workload },
  { id: 'host', title: 'From', cell: (row) => row.host },
  { id: 'to', title: 'To', cell: (row) => row.to ?? '(stays)' },
  { id: 'reason', title: 'Reason', cell: (row) => row.message },
];

function PlanDialog({ title, path, onClose }: { title: string; path: string; onClose: () => void }) {
  const [plan, setPlan] = useState<Rebalancing['plan']>();
  const { data, error } = useData<Rebalancing>(plan ? undefined : withQuery(path, { plan: true }), { intervalMillis: 1_000 });
  useEffect(() => setPlan((known) => known ?? data?.plan), [data]);
  return (
    <FormDialog wide title={`Rebalance ${title.toLowerCase()}`} submit="Move instances" onSubmit={() => call('POST', path, {})} onClose={onClose}>
      <p>Instances spread over zones and leave rented machines. Each stops only once its replacement is available.</p>
      {plan ? (
        <Table title="Plan" columns={COLUMNS} rows={[...plan.moves, ...plan.stays]} rowKey={(row) => row.taskId} empty="No instance needs to move." />
      ) : (
        <p role="status">{error ? errorMessage(error) : 'Looking for free room…'}</p>
      )}
      {plan?.truncated && <p>The plan is too large to show in full.</p>}
    </FormDialog>
  );
}

export const RebalanceButton = (props: { title: string; path: string }) => <DialogButton text="Rebalance">{(close) => <PlanDialog {...props} onClose={close} />}</DialogButton>;

export function RebalanceProgress({ path }: { path: string }) {
  const { data } = useData<Rebalancing>(path);
  return (
    <>
      {data?.active && (
        <Notice tone="info">
          Rebalancing. Instances that are moving: {data.moving.length}. <ActionButton label="Stop rebalancing" run={() => call('DELETE', path)} />
        </Notice>
      )}
      {data?.failures.map(({ workload, message }) => (
        <Notice key={workload} tone="bad">
          The last move of {workload} failed. {message}
        </Notice>
      ))}
    </>
  );
}
