/** The settings that all masters share. */
import { type Column, Loaded, Notice, Table, Time } from '../components';
import { apiPath } from '../data/http';
import { useData } from '../data/use-data';
import type { ClusterSetting, ClusterSettings } from '../schema';

const COLUMNS: Column<ClusterSetting>[] = [
  { id: 'name', title: 'Name', cell: (setting) => <code title={setting.description}>{setting.name}</code> },
  { id: 'value', title: 'Value', value: (setting) => setting.value ?? `${setting.defaultValue} (default)` },
  { id: 'changedBy', title: 'Changed by', value: (setting) => setting.changedBy },
  { id: 'changedAt', title: 'Changed', cell: (setting) => <Time iso={setting.changedAt} /> },
];

export function Settings() {
  const result = useData<ClusterSettings>(apiPath('settings'), { intervalMillis: 10_000 });
  return (
    <Loaded result={result}>
      {({ settings }) => (
        <>
          {settings.map(({ name, warning }) => warning && <Notice key={name} tone="warn">{warning}</Notice>)}
          <Table title="Settings" columns={COLUMNS} rows={settings} rowKey={(setting) => setting.name} />
        </>
      )}
    </Loaded>
  );
}
