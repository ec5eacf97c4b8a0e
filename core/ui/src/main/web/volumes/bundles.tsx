/** The stored images, the directories that were uploaded for `workdir`, and the use of their quota. */
import { ClientTable, type Column, Facts, Loaded, Section, roleColumn } from '../components';
import { apiPath } from '../data/http';
import { useData } from '../data/use-data';
import { formatBytes, shortBundleId } from '../format';
import type { Bundle, BundleList } from '../schema';

/** The master searches all definitions for each response. */
const POLL_MILLIS = 30_000;

const COLUMNS: Column<Bundle>[] = [
  { id: 'id', title: 'Bundle', value: (row) => row.id, cell: (row) => <code title={row.id}>{shortBundleId(row.id)}</code> },
  { id: 'content', title: 'Content', sortable: true, value: (row) => (row.image ? 'image' : 'directory') },
  { ...roleColumn, value: (row) => row.role },
  { id: 'bytes', title: 'Size', sortable: true, numeric: true, value: (row) => row.bytes, cell: (row) => formatBytes(row.bytes) },
  { id: 'inUse', title: 'In use', sortable: true, value: (row) => (row.inUse ? 'yes' : 'no') },
];

export function Bundles() {
  const result = useData<BundleList>(apiPath('bundles'), { intervalMillis: POLL_MILLIS });
  return (
    <Section title="Bundles">
      <Loaded result={result}>
        {({ bundles, roles, quotaBytes }) => (
          <>
            <p class="muted">Stored images, and directories uploaded for workdir. Each tenant has a quota of {formatBytes(quotaBytes)}; unused bundles are deleted after a day.</p>
            {bundles.length > 0 && <ClientTable title="Bundles" prefix="bundles" columns={COLUMNS} rows={bundles} rowKey={(row) => row.id} />}
            <Facts items={roles.map(({ role, bytes }) => [`Role ${role}`, `${formatBytes(bytes)} used`])} />
          </>
        )}
      </Loaded>
    </Section>
  );
}
