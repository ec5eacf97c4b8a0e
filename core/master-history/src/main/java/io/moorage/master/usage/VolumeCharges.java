package io.moorage.master.usage;

import io.moorage.engine.state.VolumeDisk;
import io.moorage.link.volume.NamedVolume;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Charges each named volume to an account of its own, whether or not a task mounts it. */
final class VolumeCharges {
    private final Map<String, Charge> byId = new HashMap<>();
    private final Function<UsageKey, Account> accounts;

    private record Charge(Account account, Quantities size) {}

    VolumeCharges(Function<UsageKey, Account> accounts) {
        this.accounts = accounts;
    }

    /** Takes note of a volume's current record. */
    void set(NamedVolume volume, long now) {
        remove(volume.id(), now);
        if (volume.destroyedAt().isEmpty()) {
            var charge = new Charge(accounts.apply(UsageKey.of(volume)), Quantities.of(VolumeDisk.of(volume)));
            charge.account().allocate(charge.size(), Quantities.NONE, true, 1, now);
            byId.put(volume.id(), charge);
        }
    }

    void remove(String id, long now) {
        var charge = byId.remove(id);
        if (charge != null) {
            charge.account().allocate(charge.size(), Quantities.NONE, true, -1, now);
        }
    }
}
