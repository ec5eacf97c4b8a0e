/** A service's autoscaling: the current reasoning and the recent decisions. */
import { useEffect, useState } from 'preact/hooks';
import { since } from './amounts';
import { type AutoscaleState, readAutoscale } from './api';
import { Table, useNow } from './pieces';

const REFRESH_MILLIS = 5000;

export function Autoscale({ id, minInstances, maxInstances }: { id: string; minInstances: number; maxInstances: number }) {
  const [state, setState] = useState<AutoscaleState>();
  const now = useNow();
  useEffect(() => {
    const refresh = () => void readAutoscale(id).then(setState, () => setState({ status: 'Cannot read the status.', decisions: [] }));
    refresh();
    const timer = setInterval(refresh, REFRESH_MILLIS);
    return () => clearInterval(timer);
  }, [id]);
  return (
    <>
      <h2>Autoscaling</h2>
      <p>
        {minInstances} to {maxInstances} instances. {state?.status}
      </p>
      {state && state.decisions.length > 0 && (
        <Table title="Autoscaling decisions" head={['When', 'From', 'To', 'Reason']}>
          {state.decisions.map((decision) => (
            <tr key={decision.at}>
              <th scope="row">{since(decision.at, now)}</th>
              <td class="number">{decision.from}</td>
              <td class="number">{decision.to}</td>
              <td>{decision.reason}</td>
            </tr>
          ))}
        </Table>
      )}
    </>
  );
}
