/** The changes of a named volume that the user may request. */
import { ActionButton, DialogButton, Field, FormDialog, toast } from '../components';
import { apiPath, call, withQuery } from '../data/http';
import { formatTime, relativeTime } from '../format';
import type { NamedVolumeDetail, VolumeMoveRequest, VolumeRecoverRequest } from '../schema';

interface DialogProps {
  volume: NamedVolumeDetail;
  onClose: () => void;
}

const post = ({ name, role }: NamedVolumeDetail, action: string, body: VolumeMoveRequest | VolumeRecoverRequest = {}) =>
  call('POST', withQuery(apiPath('named-volumes', name, action), { role }), body);

function MoveDialog({ volume, onClose }: DialogProps) {
  const move = (values: FormData) => post(volume, 'move', { agent: String(values.get('agent')).trim() || undefined }).then(() => toast('The move was requested.'));
  return (
    <FormDialog title={`Move ${volume.name}`} submit="Move volume" onSubmit={move} onClose={onClose}>
      <p>Its tasks keep running while the data is copied. They then stop, and start on the other agent.</p>
      <Field label="Agent" hint="A hostname or ID. Leave empty to let the master choose.">
        <input name="agent" />
      </Field>
    </FormDialog>
  );
}

function RecoverDialog({ volume, onClose }: DialogProps) {
  const recover = async (values: FormData) => {
    const source = String(values.get('source'));
    const force = values.has('force');
    // Unless the request names a snapshot, the other lost volumes of its tasks recover too.
    const isDefault = !force && source === volume.recoverySnapshot?.id;
    await post(volume, 'recover', source === 'empty' ? { empty: true, force } : { snapshot: isDefault ? undefined : source, force });
    toast('The recovery has started.');
  };
  return (
    <FormDialog title={`Recover ${volume.name}?`} submit="Recover volume" danger onSubmit={recover} onClose={onClose}>
      <Field label="Source" hint="Its tasks restart without anything that was written later.">
        <select name="source" required>
          <option value="">Choose a snapshot</option>
          {volume.snapshots
            .filter(({ damaged }) => !damaged)
            .reverse()
            .map(({ id, at }) => (
              <option key={id} value={id}>
                {formatTime(at)} ({relativeTime(at, Date.now())})
              </option>
            ))}
          <option value="empty">Start empty</option>
        </select>
      </Field>
      {volume.status === 'ready' && (
        <label>
          <input type="checkbox" name="force" required /> Replace the current data. Its agent keeps a copy.
        </label>
      )}
    </FormDialog>
  );
}

export function VolumeActions({ volume }: { volume: NamedVolumeDetail }) {
  const may = (action: string) => volume.allowed.includes(action);
  if (volume.state === 'DESTROYED') return may('restore') ? <ActionButton label="Restore" run={() => post(volume, 'restore')} /> : null;
  if (volume.move) return may('move') ? <ActionButton label="Cancel move" run={() => post(volume, 'move', { agent: volume.agentId })} /> : null;
  const ready = volume.status === 'ready';
  const destroy = { title: `Destroy ${volume.name}?`, text: 'Its data and snapshots are deleted after 24 hours. Until then, you can restore it.', action: 'Destroy volume' };
  return (
    <>
      {ready && may('snapshot') && <ActionButton label="Take snapshot" run={() => post(volume, 'snapshot')} />}
      {ready && may('move') && <DialogButton text="Move">{(close) => <MoveDialog volume={volume} onClose={close} />}</DialogButton>}
      {volume.state !== 'UNPLACED' && may('recover') && <DialogButton text="Recover">{(close) => <RecoverDialog volume={volume} onClose={close} />}</DialogButton>}
      {may('destroy') && <ActionButton class="danger" label="Destroy" question={destroy} run={() => post(volume, 'destroy')} />}
    </>
  );
}
