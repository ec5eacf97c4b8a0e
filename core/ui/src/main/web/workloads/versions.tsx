/** The versions of a workload of any kind, their differences, and rollbacks. */
import { useState } from 'preact/hooks';
import { Badge, ClientTable, type Column, Dialog, DialogButton, Field, FormDialog, Loaded, StatusBadge, Time } from '../components';
import { withQuery } from '../data/http';
import { useRights } from '../data/rights';
import { useData } from '../data/use-data';
import { Changes } from '../editor/changes';
import { CodeView } from '../editor/view';
import { formatTime, localizeTimes, shortenIds } from '../format';
import type { WorkloadDiff, WorkloadVersions } from '../schema';
import { runAction, useActions } from './actions';

type Version = WorkloadVersions['versions'][number];

interface Target {
  noun: string;
  path: string;
}

const useVersions = (path: string, intervalMillis: number) => useData<WorkloadVersions>(withQuery(path, { view: 'versions', definitions: false }), { intervalMillis });

const useMayRollBack = (path: string) => !!useActions(path).data?.actions.some(({ name, available }) => name === 'rollback' && available);

/** A kind may name its versions by their times. */
const nameOf = (version: string): string => (/^\d{4}-\d\d-\d\dT/.test(version) ? formatTime(version) : version);

/** With `keepCount`, the number of instances is not a difference. A version compared with itself is shown whole. */
function VersionChanges({ path, from, to, keepCount }: { path: string; from: string; to: string; keepCount?: boolean }) {
  const compare = ({ before, after, changed }: WorkloadDiff) => {
    const value = keepCount ? { ...after, instances: before.instances, scaling: before.scaling } : after;
    if (from === to) return <CodeView label="Changes" value={value} />;
    return <Changes label="Changes" before={before} after={value} changed={keepCount ? undefined : changed} />;
  };
  return <Loaded result={useData<WorkloadDiff>(withQuery(path, { view: 'diff', from, to }), { intervalMillis: Infinity })}>{compare}</Loaded>;
}

function CompareDialog({ path, version, versions, onClose }: { path: string; version: string; versions: string[]; onClose: () => void }) {
  const [other, setOther] = useState(versions[versions.indexOf(version) + 1] ?? version);
  return (
    <Dialog wide title={`Version ${nameOf(version)}`} onClose={onClose}>
      <Field label="Compare with">
        <select value={other} onChange={(event) => setOther(event.currentTarget.value)}>
          {versions.map((option) => (
            <option value={option}>{option === version ? 'Nothing: show the whole definition' : nameOf(option)}</option>
          ))}
        </select>
      </Field>
      <VersionChanges path={path} from={other} to={version} />
    </Dialog>
  );
}

/** For a page that lists the versions itself. It shows nothing for a version that the kind no longer has. */
export function ChangesButton({ path, version }: { path: string; version: string }) {
  const versions = useVersions(path, 5_000).data?.versions.map((one) => one.version) ?? [];
  return versions.includes(version) ? (
    <DialogButton text="Changes" label={`Changes in ${version}`} class="small">
      {(close) => <CompareDialog path={path} version={version} versions={versions} onClose={close} />}
    </DialogButton>
  ) : null;
}

function RollbackDialog({ noun, path, version, onClose }: Target & { version: string; onClose: () => void }) {
  const [target] = useState(version);
  return (
    <FormDialog wide danger title={`Roll back to ${nameOf(target)}`} submit={`Roll back ${noun}`} onSubmit={() => runAction(path, 'rollback', { to: target })} onClose={onClose}>
      <p>This restores that definition, keeps the number of instances, and overrides any change in progress.</p>
      <VersionChanges path={path} from="0" to={target} keepCount />
    </FormDialog>
  );
}

/** Rolls back to the version that the kind suggests when the dialog opens. */
function DefaultRollback({ onClose, ...target }: Target & { onClose: () => void }) {
  const { data, error, loading } = useVersions(target.path, Infinity);
  if (data?.rollbackVersion) return <RollbackDialog {...target} version={data.rollbackVersion} onClose={onClose} />;
  return loading ? null : (
    <Dialog title="Roll back" onClose={onClose}>
      <p>{error?.message ?? localizeTimes(data?.rollbackRefusal ?? 'There is no earlier definition to return to.')}</p>
    </Dialog>
  );
}

export function RollbackButton(target: Target) {
  return useMayRollBack(target.path) ? <DialogButton text="Roll back">{(close) => <DefaultRollback {...target} onClose={close} />}</DialogButton> : null;
}

export function VersionTable({ kind, noun, path }: Target & { kind: string }) {
  const result = useVersions(path, 5_000);
  const versions = result.data?.versions.map(({ version }) => version) ?? [];
  const { changesKind } = useRights();
  const mayRollBack = useMayRollBack(path) && changesKind(kind);
  const buttons = ({ version, outcome }: Version) => (
    <>
      {mayRollBack && version !== versions[0] && outcome !== 'failed' && (
        <DialogButton text="Roll back" label={`Roll back to ${version}`} class="small">
          {(close) => <RollbackDialog noun={noun} path={path} version={version} onClose={close} />}
        </DialogButton>
      )}{' '}
      <ChangesButton path={path} version={version} />
    </>
  );
  const columns: Column<Version>[] = [
    { id: 'version', title: 'Version', value: ({ version }) => version, cell: ({ version }) => [nameOf(version), ' ', version === versions[0] && <Badge tone="info">current</Badge>] },
    { id: 'at', title: 'Created', cell: ({ at }) => <Time iso={at} /> },
    { id: 'author', title: 'By', value: ({ author }) => author },
    { id: 'changed', title: 'Changed fields', value: ({ summary }) => summary },
    {
      id: 'outcome',
      title: 'Outcome',
      value: ({ outcome, failure }) => [outcome, failure].join(' '),
      cell: ({ outcome, failure }) => [outcome && <StatusBadge status={outcome} />, <small>{localizeTimes(shortenIds(failure))}</small>],
    },
    { id: 'actions', title: 'Actions', numeric: true, cell: buttons },
  ];
  return <Loaded result={result}>{(all) => <ClientTable title="Versions" prefix="versions." columns={columns} rows={all.versions} rowKey={({ version }) => version} />}</Loaded>;
}
