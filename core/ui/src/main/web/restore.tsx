/** The banner of a cluster that is on hold after a restore. */
import { useAnswer } from './live';

export function RestoreBanner() {
  const { value } = useAnswer<{ held: boolean; backupTakenAt: string }>('/moorage/v1/restore');
  return value?.held ? (
    <p class="hold" role="alert" data-testid="restore-hold">
      <strong>On hold.</strong> This cluster was restored from the backup of {new Date(value.backupTakenAt).toLocaleString()}.
      Nothing is killed, launched or deleted until an administrator reviews <code>moor restore --status</code> and confirms.
    </p>
  ) : null;
}
