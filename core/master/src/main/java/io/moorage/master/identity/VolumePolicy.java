package io.moorage.master.identity;

import io.moorage.api.Role;
import io.moorage.api.VolumeSettings;
import io.moorage.engine.command.VolumeChange;
import io.moorage.engine.state.Decided;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeSource;
import io.moorage.wire.scheduler.Permissions.Deed;
import java.util.Optional;

/** Decides who may change a named volume. Mesos' ACLs for volumes apply, as to a volume without a creator. */
record VolumePolicy(Authority authority, Decided decided, Caller caller) {
    boolean allows(VolumeChange.ByClient change) {
        var role = change.role();
        var volume = decided.volumes().find(role, change.name());
        if (!authority.sight(caller).role(role)
                || !volume.stream().flatMap(known -> known.users().stream()).allMatch(this::controls)) {
            return false;
        }
        return switch (change) {
            case VolumeChange.Create create ->
                may(Deed.CREATE_VOLUME, role) && sameHooks(create.settings(), VolumeSettings.DEFAULT) && reads(create);
            case VolumeChange.Update update ->
                may(Deed.RESIZE_VOLUME, role)
                        && sameHooks(
                                update.settings(),
                                volume.map(NamedVolume::settings).orElse(VolumeSettings.DEFAULT));
            case VolumeChange.Snapshot snapshot -> may(Deed.CREATE_VOLUME, role);
            case VolumeChange.Move move -> may(Deed.CREATE_VOLUME, role);
            case VolumeChange.Undestroy undestroy -> may(Deed.CREATE_VOLUME, role);
            case VolumeChange.Recover recover -> may(Deed.CREATE_VOLUME, role) && may(Deed.DESTROY_VOLUME, role);
            case VolumeChange.Destroy destroy -> may(Deed.CREATE_VOLUME, role) && may(Deed.DESTROY_VOLUME, role);
            case VolumeChange.Delete delete -> may(Deed.CREATE_VOLUME, role) && may(Deed.DESTROY_VOLUME, role);
            case VolumeChange.DeleteCopy delete -> may(Deed.CREATE_VOLUME, role) && may(Deed.DESTROY_VOLUME, role);
        };
    }

    /** A copy in another role needs the same right as a download of the original. */
    private boolean reads(VolumeChange.Create create) {
        return !(create.source() instanceof VolumeSource.Snapshot from)
                || decided.volumes()
                        .find(from.volumeId())
                        .filter(original -> !original.role().equals(create.role()))
                        .map(original -> allows(new VolumeChange.Snapshot(original.role(), original.name())))
                        .orElse(true);
    }

    private boolean may(Deed deed, Role role) {
        return authority
                .permissions(caller)
                .allows(
                        deed,
                        Optional.of(role),
                        deed == Deed.DESTROY_VOLUME ? Optional.empty() : Optional.of(role.value()));
    }

    /** Changes freeze or stop the tasks of a workload, so they need the right to kill them. */
    private boolean controls(NamedVolume.User user) {
        return decided.framework(user.frameworkId())
                .filter(framework -> framework.tornDownAt().isEmpty())
                .map(framework -> framework
                        .plugin()
                        .map(plugin -> authority.mayUse(caller, plugin, false))
                        .orElseGet(() -> authority.tearsDown(caller, framework.info())))
                .orElse(true);
    }

    /** Hooks run in tasks, so only a definition, which passes the launch policy, can set them. */
    private static boolean sameHooks(VolumeSettings one, VolumeSettings other) {
        return one.before().equals(other.before()) && one.after().equals(other.after());
    }
}
