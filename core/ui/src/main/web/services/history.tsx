/** The versions of an app or pod, their differences, and rollbacks. */
import { useRef, useState } from 'preact/hooks';
import { Badge, ClientTable, type Column, Dialog, DialogButton, Empty, Field, FormDialog, Loaded, StatusBadge, toast } from '../components';
import { call } from '../data/http';
import { useRights } from '../data/rights';
import { useData } from '../data/use-data';
import type { Stored } from '../editor/definitions';
import { pretty } from '../editor/json';
import { CodeView } from '../editor/view';
import { formatTime } from '../format';
import { type History, type Service, type Version, historyPath, servicePath } from './api';

const useVersion = (id: string, version: string) =>
  useData<Stored>(servicePath('definition', id, { version }), { intervalMillis: Infinity });

/** With `keepCount`, the number of instances is not a difference. A version compared with itself is shown whole. */
function VersionDiff({ id, from, to, keepCount }: { id: string; from: string; to: string; keepCount?: boolean }) {
  const before = useVersion(id, from);
  const after = useVersion(id, to);
  const compare = ({ definition: old }: Stored, { definition }: Stored) => {
    const value = keepCount ? { ...definition, instances: old.instances, scaling: old.scaling } : definition;
    if (from === to) return <CodeView label="Changes" value={value} />;
    return pretty(value) === pretty(old) ? <Empty>The configurations are identical.</Empty> : <CodeView label="Changes" before={old} value={value} />;
  };
  return <Loaded result={before}>{(old) => <Loaded result={after}>{(next) => compare(old, next)}</Loaded>}</Loaded>;
}

function CompareDialog({ id, version, versions, onClose }: { id: string; version: string; versions: string[]; onClose: () => void }) {
  const [other, setOther] = useState(versions[versions.indexOf(version) + 1] ?? version);
  return (
    <Dialog wide title={`Version of ${formatTime(version)}`} onClose={onClose}>
      <Field label="Compare with">
        <select value={other} onChange={(event) => setOther(event.currentTarget.value)}>
          {versions.map((option) => (
            <option value={option}>{option === version ? 'Nothing: show the whole definition' : formatTime(option)}</option>
          ))}
        </select>
      </Field>
      <VersionDiff id={id} from={other} to={version} />
    </Dialog>
  );
}

/** Rolls back to the given version, or else to the last healthy one at the time the dialog opens. */
export function RollbackDialog({ service, version, onClose }: { service: Service; version?: string; onClose: () => void }) {
  const chosen = useRef(version);
  const history = useData<History>(chosen.current ? undefined : historyPath(service.id), { intervalMillis: Infinity });
  const target = (chosen.current ??= history.data?.rollbackVersion);
  const title = `Roll back ${service.id}`;
  if (history.loading) return null;
  if (!target) {
    return (
      <Dialog title={title} onClose={onClose}>
        <p>{history.error?.message ?? 'There is no earlier configuration to return to.'}</p>
      </Dialog>
    );
  }
  const submit = () => call('POST', servicePath('rollback', service.id, { version: target })).then(() => toast('Rolling back.'));
  return (
    <FormDialog wide danger title={title} submit={`Roll back ${service.kind}`} onSubmit={submit} onClose={onClose}>
      <p>
        This restores the configuration of {formatTime(target)}, keeps the number of instances, and overrides any deployment in progress.
      </p>
      <VersionDiff id={service.id} from={service.version} to={target} keepCount />
    </FormDialog>
  );
}

export function VersionHistory({ service }: { service: Service }) {
  const result = useData<History>(historyPath(service.id), { intervalMillis: 5_000 });
  const versions = result.data?.versions.map(({ version }) => version) ?? [];
  const mayChange = useRights().changesKind(service.kind);
  const columns: Column<Version>[] = [
    {
      id: 'version',
      title: 'Version',
      value: (row) => `${row.version} ${formatTime(row.version)}`,
      cell: (row) => (
        <span class="row">
          {formatTime(row.version)} {row.version === service.version && <Badge tone="info">current</Badge>}
        </span>
      ),
    },
    {
      id: 'changed',
      title: 'Changed fields',
      value: (row) => row.changed.join(', ') || (row.version === versions.at(-1) ? 'Oldest version' : 'None'),
    },
    {
      id: 'outcome',
      title: 'Outcome',
      value: (row) => [row.outcome, row.failure].join(' '),
      cell: (row) => (
        <>
          {row.outcome && <StatusBadge status={row.outcome} />}
          <small>{row.failure}</small>
        </>
      ),
    },
    {
      id: 'actions',
      title: 'Actions',
      numeric: true,
      cell: ({ version }) => (
        <>
          {mayChange && version !== service.version && (
            <DialogButton text="Roll back" label={`Roll back to ${version}`} class="small">
              {(close) => <RollbackDialog service={service} version={version} onClose={close} />}
            </DialogButton>
          )}{' '}
          <DialogButton text="Changes" label={`Changes in ${version}`} class="small">
            {(close) => <CompareDialog id={service.id} version={version} versions={versions} onClose={close} />}
          </DialogButton>
        </>
      ),
    },
  ];
  return (
    <Loaded result={result}>
      {(history) => (
        <ClientTable
          title="Versions"
          prefix="versions."
          columns={columns}
          rows={history.versions}
          rowKey={(row) => row.version}
          defaultSort="-version"
        />
      )}
    </Loaded>
  );
}
