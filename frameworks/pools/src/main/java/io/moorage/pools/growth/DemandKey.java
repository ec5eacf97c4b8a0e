package io.moorage.pools.growth;

import io.moorage.api.FrameworkId;
import io.moorage.api.machine.Shortage;

/** The identity of a demand among those of all frameworks. */
public record DemandKey(FrameworkId frameworkId, String demandId) {
    public static DemandKey of(Shortage shortage) {
        return new DemandKey(shortage.frameworkId(), shortage.demandId());
    }
}
