import { Badge, Card, Facts, Time } from '../components';
import { apiPath } from '../data/http';
import { useData } from '../data/use-data';
import { formatBytes, plural } from '../format';
import type { BackupStatus, Grid, Master, MasterList, Version } from '../schema';

const STATES = { LEADS: ['leader', 'good'], STANDS_BY: ['standby', 'neutral'], SILENT: ['no response', 'bad'] } as const;

function describeGrid(grid: Grid): string {
  switch (grid.phase) {
    case 'OFF':
      return 'Disabled: event streams resume from memory only.';
    case 'WAITING':
    case 'STARTING':
      return 'Starting.';
    case 'FAILED':
      return `${grid.reason} The master continues without the grid and will retry.`;
    case 'RUNNING': {
      const lag = grid.lagTurns > 0 ? `${grid.lagMillis} ms behind` : 'up to date';
      return [plural(grid.entries ?? 0, 'entry', 'entries'), formatBytes(grid.bytes ?? 0), lag, plural(grid.members - 1, 'follower')].join(', ');
    }
  }
}

function MasterLine({ address, state, lag }: Master) {
  const [text, tone] = STATES[state];
  return (
    <p>
      {address} <Badge tone={tone}>{text}</Badge> {!!lag && `${plural(lag, 'entry', 'entries')} behind`}
    </p>
  );
}

function NewestBackup({ enabled, newestAt, problem, local }: BackupStatus) {
  if (!enabled) return <span>Automatic backups are off.</span>;
  return (
    <span>
      {newestAt ? <Time iso={newestAt} /> : 'None yet'} {problem && <Badge tone="bad">needs attention</Badge>}{' '}
      {local && <Badge tone="neutral">only on the master's host</Badge>}
    </span>
  );
}

export function ControlPlane() {
  const backups = useData<BackupStatus>(apiPath('backups'), { intervalMillis: 10_000 }).data;
  const group = useData<MasterList>(apiPath('masters')).data;
  const grid = useData<Grid>(apiPath('grid')).data;
  const version = useData<Version>(apiPath('version'), { intervalMillis: 60_000 }).data?.version;
  return (
    <Card title="Control plane">
      <Facts
        items={[
          ['Masters', group?.masters.map((master) => <MasterLine key={master.address} {...master} />)],
          ['Newest backup', backups && <NewestBackup {...backups} />],
          ['Term', group?.term],
          ['Cluster ID', group?.clusterId],
          ['Change feed', grid && <section aria-label="Change feed">{describeGrid(grid)}</section>],
          ['Version', version],
          ['Console', <a href="/moorage/ui/licenses.txt">Third-party licenses</a>],
        ]}
      />
    </Card>
  );
}
