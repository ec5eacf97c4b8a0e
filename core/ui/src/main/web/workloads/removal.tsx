import { ActionButton, confirmingLosses } from '../components';
import { call, withLosses, withQuery } from '../data/http';
import type { DeclaredPage, WorkloadDetail } from '../schema';
import { navigate } from '../shell/router';
import { useList } from './kinds';

/** Remove keeps persistent volumes. A workload that stays listed because of them can only have its data deleted. */
function byDefault({ state, components }: WorkloadDetail): Pick<DeclaredPage, 'removal' | 'purge'> {
  const removed = components.length === 0 && (state === 'STOPPING' || state === 'SUCCEEDED');
  return {
    removal: removed ? undefined : { verb: 'Remove', consequence: 'Its tasks will be killed. Any volumes are kept.' },
    purge: `${removed ? '' : 'Its tasks will be killed. '}The workload, its stored state and its persistent volumes will be deleted. Named volumes stay, including those of its instances; destroy them on the Volumes page.`,
  };
}

export function RemovalButtons({ workload, noun, path }: { workload: WorkloadDetail; noun: string; path: string }) {
  const { id, kind } = workload;
  const { removal, purge } = workload.page ?? byDefault(workload);
  const list = useList(kind)?.route ?? ['workloads'];
  const remove = async (purge: boolean) => {
    await confirmingLosses((lose) => call('DELETE', withLosses(withQuery(path, { purge }), lose)));
    navigate(list);
    return `Removing ${id}.`;
  };
  return (
    <>
      {removal && (
        <ActionButton
          class="danger"
          label={removal.verb}
          question={{ title: `${removal.verb} ${id}?`, text: removal.consequence, action: `${removal.verb} ${noun}` }}
          run={() => remove(false)}
        />
      )}
      {purge && (
        <ActionButton
          class="danger"
          label="Delete data"
          question={{ title: `Delete ${id} and its data?`, text: purge, action: `Delete ${noun} and data` }}
          run={() => remove(true)}
        />
      )}
    </>
  );
}
