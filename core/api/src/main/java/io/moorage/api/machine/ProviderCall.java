package io.moorage.api.machine;

import io.moorage.api.Experimental;
import io.moorage.api.FaultDomain;
import io.moorage.api.format.TypeName;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What a scheduler plugin asks of a {@link NodeProvider}, through {@link io.moorage.api.scheduler.IoCall.CallProvider}. */
@Experimental
public sealed interface ProviderCall {
    /** Checks that the provider is installed, that the secrets exist and that the settings are valid. The result has no machines. */
    @TypeName("CheckSettings")
    record CheckSettings(List<MachineType> types) implements ProviderCall {
        public CheckSettings {
            types = List.copyOf(types);
        }
    }

    /**
     * Starts a machine, whose agent reports the type's resources, these attributes and this domain. The master adds the join token.
     * Repeating the call is safe: it gives the same token. The result is that machine.
     *
     * @param attributes must include those of {@link MachineAttributes}
     * @param joinBy when the join token expires
     */
    @TypeName("CreateMachine")
    record CreateMachine(
            String machineId,
            MachineType type,
            SortedMap<String, String> attributes,
            Optional<FaultDomain> domain,
            Instant joinBy)
            implements ProviderCall {
        public CreateMachine {
            Machine.requireId(machineId);
            attributes = Collections.unmodifiableSortedMap(new TreeMap<>(attributes));
        }
    }

    /** Lists the pool's machines. */
    @TypeName("ListMachines")
    record ListMachines() implements ProviderCall {}

    /** Terminates a machine. The result has no machines. */
    @TypeName("DeleteMachine")
    record DeleteMachine(String machineId) implements ProviderCall {
        public DeleteMachine {
            Machine.requireId(machineId);
        }
    }
}
