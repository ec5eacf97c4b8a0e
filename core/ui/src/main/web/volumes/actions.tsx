/** The changes of a named volume that the user may request. */
import { ActionButton, DialogButton, Field, FormDialog, confirmingLosses, toast } from '../components';
import { apiPath, call } from '../data/http';
import { formatTime, relativeTime } from '../format';
import type { KeptVolumeCopy, NamedVolumeDetail, VolumeMoveRequest, VolumeRecoverRequest, VolumeUndoRequest } from '../schema';
import { href } from '../shell/router';

interface DialogProps {
  volume: NamedVolumeDetail;
  onClose: () => void;
}

/** The ID, unlike the name, never leads to another volume than the one that is shown. */
const post = ({ id }: NamedVolumeDetail, action: string, body: VolumeMoveRequest | VolumeRecoverRequest | VolumeUndoRequest = {}) => call('POST', apiPath('named-volumes', id, action), body);

function MoveDialog({ volume, onClose }: DialogProps) {
  const move = async (values: FormData) => {
    const agent = String(values.get('agent')).trim();
    await post(volume, 'move', { agent: agent || undefined });
    const after = await call<NamedVolumeDetail>('GET', apiPath('named-volumes', volume.id));
    toast(after.move ? 'The move was requested.' : `The volume is on ${after.hostname}.`);
  };
  return (
    <FormDialog title={`Move ${volume.name}`} submit="Move volume" onSubmit={move} onClose={onClose}>
      <p>Its tasks keep running while the data is copied. They then stop, and start on the other agent.</p>
      <Field label="Agent" hint="A hostname or ID. Leave empty to let the master choose. Its current agent cancels a move.">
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
    const request = source === 'empty' ? { empty: true } : { snapshot: isDefault ? undefined : source };
    await confirmingLosses((lose) => post(volume, 'recover', { ...request, force, lose }));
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

const addressOf = (copy?: KeptVolumeCopy) => ({ copyOn: copy?.agentId, generation: copy?.generation });

/** Restores a destroyed volume, or makes a new volume of a kept copy. */
function RestoreDialog({ volume, copy, onClose }: DialogProps & { copy?: KeptVolumeCopy }) {
  const restore = async (values: FormData) => {
    const name = String(values.get('name')).trim();
    await post(volume, 'restore', { as: name, ...addressOf(copy) });
    location.assign(href(['volumes', `${volume.role}/${name}`]));
  };
  return (
    <FormDialog title={copy ? `Restore generation ${copy.generation} on ${copy.hostname}` : `Restore ${volume.name}`} submit="Restore volume" onSubmit={restore} onClose={onClose}>
      <Field label="Name" hint="No other volume of the role may have it.">
        <input name="name" required defaultValue={copy ? `${volume.name}-generation${copy.generation}` : volume.name} />
      </Field>
    </FormDialog>
  );
}

export function CopyActions({ volume, copy }: { volume: NamedVolumeDetail; copy: KeptVolumeCopy }) {
  const subject = `generation ${copy.generation} on ${copy.hostname}`;
  const use = { title: `Go back to ${subject}?`, text: 'Its tasks restart on that copy. A connected agent keeps the data that is replaced.', action: 'Recover volume' };
  const remove = { title: `Delete ${subject}?`, text: `${copy.diverged ? 'It may have writes that no snapshot has. ' : ''}This cannot be undone.`, action: 'Delete copy' };
  const recover = () => confirmingLosses((lose) => post(volume, 'recover', { ...addressOf(copy), force: true, lose })).then(() => 'The recovery has started.');
  return (
    <div class="row">
      {volume.state !== 'DESTROYED' && volume.allowed.includes('recover') && (
        <ActionButton label={`Go back to ${subject}`} question={use} run={recover}>
          Go back to it
        </ActionButton>
      )}
      {volume.allowed.includes('restore') && (
        <DialogButton text="Restore" label={`Restore ${subject}`}>
          {(close) => <RestoreDialog volume={volume} copy={copy} onClose={close} />}
        </DialogButton>
      )}
      {volume.allowed.includes('delete') && (
        <ActionButton class="danger" label={`Delete ${subject}`} question={remove} run={() => post(volume, 'delete', addressOf(copy))}>
          Delete
        </ActionButton>
      )}
    </div>
  );
}

function DestroyedActions({ volume }: { volume: NamedVolumeDetail }) {
  const question = { title: `Delete ${volume.name} now?`, text: 'Its data, kept copies and snapshots are deleted. This cannot be undone.', action: 'Delete data' };
  return (
    <>
      {volume.allowed.includes('restore') && <DialogButton text="Restore">{(close) => <RestoreDialog volume={volume} onClose={close} />}</DialogButton>}
      {volume.allowed.includes('delete') && <ActionButton class="danger" label="Delete now" question={question} run={() => post(volume, 'delete').then(() => location.assign('#/volumes'))} />}
    </>
  );
}

export function VolumeActions({ volume }: { volume: NamedVolumeDetail }) {
  const may = (action: string) => volume.allowed.includes(action);
  if (volume.state === 'DESTROYED') return <DestroyedActions volume={volume} />;
  if (volume.move) return may('move') ? <ActionButton label="Cancel move" run={() => post(volume, 'move', { agent: volume.agentId })} /> : null;
  const ready = volume.status === 'ready';
  const destroy = { title: `Destroy ${volume.name}?`, text: 'Its data and snapshots are deleted after 24 hours. Until then, you can restore it.', action: 'Destroy volume' };
  return (
    <>
      {ready && may('snapshot') && <ActionButton label="Take snapshot" run={() => post(volume, 'snapshot').then(() => 'The snapshot was requested. This page shows it, or its error, when the agent has finished.')} />}
      {ready && may('move') && <DialogButton text="Move">{(close) => <MoveDialog volume={volume} onClose={close} />}</DialogButton>}
      {volume.state !== 'UNPLACED' && may('recover') && <DialogButton text="Recover">{(close) => <RecoverDialog volume={volume} onClose={close} />}</DialogButton>}
      {may('destroy') && !volume.mounted && <ActionButton class="danger" label="Destroy" question={destroy} run={() => confirmingLosses((lose) => post(volume, 'destroy', { lose }))} />}
    </>
  );
}
