package io.moorage.master;

import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.api.volume.DataLoss;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.secrets.ValueCheck;
import io.moorage.master.settings.SettingsFeature;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What the kernel asks a module, with the answers that hold without one. A module sets them while it is created. */
public final class ModuleHooks {
    volatile Function<TaskKey, Optional<Role>> pastRoles = task -> Optional.empty();
    volatile ValueCheck secretCheck = (id, value) -> Future.succeededFuture(Optional.empty());
    volatile SettingsFeature.ChangeCheck settingsCheck = (before, after) -> List.of();
    volatile boolean canArchiveLogs;
    volatile Function<MasterAddress, List<DataLoss>> losses = leaving -> List.of();

    ModuleHooks() {}

    /** Sets where the role of a task comes from once it has left the state. */
    public void findPastRolesWith(Function<TaskKey, Optional<Role>> source) {
        pastRoles = source;
    }

    public void checkSecretsWith(ValueCheck check) {
        secretCheck = check;
    }

    public void checkSettingsWith(SettingsFeature.ChangeCheck check) {
        settingsCheck = check;
    }

    /** Declares that this master has a store for logs. */
    public void allowArchivingLogs() {
        canArchiveLogs = true;
    }

    /** Sets what the removal of a master would lose. */
    public void findLossesWith(Function<MasterAddress, List<DataLoss>> source) {
        losses = source;
    }
}
