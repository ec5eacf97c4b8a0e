import { Badge, Card, type Fact, Facts } from '../components';
import { formatBytes, formatPercent } from '../format';
import type { DiskAccount } from '../schema';

const TONES = { ok: 'good', low: 'warn', critical: 'bad' } as const;

const capitalize = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);

export function DiskCards({ disk: { managed, taskLogMaxBytes, fileSystems, usedBytes } }: { disk: DiskAccount }) {
  const disks = fileSystems.map(({ name, status, totalBytes, freeBytes, totalInodes, freeInodes }): Fact => [
    `${capitalize(name)} disk`,
    <>
      <Badge tone={TONES[status]}>{status}</Badge> {formatBytes(freeBytes)} of {formatBytes(totalBytes)} free
      {totalInodes > 0 && <small>{formatPercent(1 - freeInodes / totalInodes)} of inodes used</small>}
    </>,
  ]);
  const kinds = Object.entries(usedBytes).map(([kind, bytes]): Fact => [kind === 'layers' ? 'Writable layers' : capitalize(kind), formatBytes(bytes)]);
  return (
    <div class="columns">
      <Card title="Disk space">
        <Facts
          items={[
            ...disks,
            ['Unused images', managed ? 'Removed as the disk fills' : 'Kept (no --manage-disk)'],
            ['Log limit', taskLogMaxBytes === undefined ? 'None (no --task-log-max)' : formatBytes(taskLogMaxBytes)],
          ]}
        />
      </Card>
      <Card title="Disk use">{kinds.length ? <Facts items={kinds} /> : <p>Not measured yet.</p>}</Card>
    </div>
  );
}
