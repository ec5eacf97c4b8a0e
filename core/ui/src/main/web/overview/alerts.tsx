import { ActionButton, Card, Notice, Time } from '../components';
import { apiPath, call } from '../data/http';
import { useRights } from '../data/rights';
import { useData } from '../data/use-data';
import { formatNumber } from '../format';
import { ALERTS_GUIDE } from '../manual/guides';
import type { AlertStatus, AlertTest } from '../schema';

async function sendTest(): Promise<void> {
  const { error } = await call<AlertTest>('POST', apiPath('alerts', 'test'), {});
  if (error) throw new Error(error);
}

/** Whether problems reach the operator's webhook. */
export function AlertDelivery() {
  const rights = useRights();
  const { data } = useData<AlertStatus>(rights.clusterWide ? apiPath('alerts') : undefined);
  if (!data || (data.enabled && !data.receiver)) return null;
  return (
    <Card title="Alerts" actions={data.enabled && rights.managesAllPlugins && <ActionButton label="Send a test alert" run={sendTest} />}>
      {data.enabled ? (
        <p>
          Alerts go to <code>{data.receiver}</code>. Open alerts: {formatNumber(data.open.length)}. Queued messages: {formatNumber(data.queued)}. Last
          delivery: {data.deliveredAt ? <Time iso={data.deliveredAt} /> : 'none'}.
        </p>
      ) : (
        <p>
          Alerts are off. <a href={ALERTS_GUIDE}>Send problems to a webhook.</a>
        </p>
      )}
      {data.error && <Notice tone="bad">{data.error}</Notice>}
    </Card>
  );
}
