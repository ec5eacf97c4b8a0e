/** The plan of a rebalancing, and its progress. */
import { useEffect, useState } from 'preact/hooks';
import { ActionButton, type Column, DialogButton, FormDialog, MayChange, Notice, Table } from '../components';
import { call, errorMessage } from '../data/http';
import { useRights } from '../data/rights';
import { useData } from '../data/use-data';

const PATH = '/v2/rebalance';

interface Row {
  service: string;
  taskId: string;
  host: string;
  to?: string;
  message?: string;
}

interface Rebalancing {
  active: boolean;
  moving: Row[];
  failures: { service: string; message: string }[];
  /** Absent while the master looks for free room. */
  plan?: { moves: Row[]; stays: Row[]; truncated: boolean };
}

const COLUMNS: Column<Row>[] = [
  { id: 'service', title: 'Service', cell: (row) => row.service },
  { id: 'host', title: 'From', cell: (row) => row.host },
  { id: 'to', title: 'To', cell: (row) => row.to ?? '(stays)' },
  { id: 'reason', title: 'Reason', cell: (row) => row.message },
];

function PlanDialog({ onClose }: { onClose: () => void }) {
  const [plan, setPlan] = useState<Rebalancing['plan']>();
  const { data, error } = useData<Rebalancing>(plan ? undefined : `${PATH}?plan=true`, { intervalMillis: 1_000 });
  useEffect(() => setPlan((known) => known ?? data?.plan), [data]);
  return (
    <FormDialog wide title="Rebalance services" submit="Move instances" onSubmit={() => call('POST', PATH, {})} onClose={onClose}>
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

export function RebalanceButton() {
  return (
    <MayChange kind="service">
      <DialogButton text="Rebalance">{(close) => <PlanDialog onClose={close} />}</DialogButton>
    </MayChange>
  );
}

export function RebalanceProgress() {
  const { data } = useData<Rebalancing>(useRights().changesKind('service') ? PATH : undefined);
  return (
    <>
      {data?.active && (
        <Notice tone="info">
          Rebalancing. Instances that are moving: {data.moving.length}. <ActionButton label="Stop rebalancing" run={() => call('DELETE', PATH)} />
        </Notice>
      )}
      {data?.failures.map(({ service, message }) => (
        <Notice key={service} tone="bad">
          The last move of {service} failed. {message}
        </Notice>
      ))}
    </>
  );
}
