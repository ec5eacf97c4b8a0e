package io.moorage.testkit.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Stable;
import io.moorage.api.machine.Machine;
import io.moorage.api.machine.MachineRequest;
import io.moorage.api.machine.MachineType;
import io.moorage.api.machine.NodeProvider;
import io.moorage.api.machine.ProviderContext;
import io.moorage.api.machine.ProviderException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * The contract tests that every node provider must pass. Run them against a fake or a test account. Each test uses new cluster tags and
 * machine IDs, and deletes the machines that it created.
 *
 * @see ProviderFaultContract
 */
@Stable
public abstract class NodeProviderContract {
    final String unique = UUID.randomUUID().toString().substring(0, 8);
    final String first = "first-" + unique;
    final String second = "second-" + unique;
    private final Set<Created> created = new LinkedHashSet<>();

    private record Created(ProviderContext context, String id) {}

    /** Creates the contract. */
    protected NodeProviderContract() {}

    /** Returns a provider. The contract asks for one before each call, because the next call may come from another master. */
    protected abstract NodeProvider provider();

    /** Returns valid settings of a pool, including the values of its secrets. */
    protected abstract Map<String, String> settings();

    /** Returns a machine type that the provider can start. */
    protected abstract MachineType type();

    /** Returns whether the provider still knows a machine soon after its deletion. If not, it may start that ID again. */
    protected boolean remembersDeletedMachines() {
        return true;
    }

    /** Waits until the provider's list shows the calls so far. Override it if the list is eventually consistent. */
    protected void awaitConsistency() {}

    @AfterEach
    void deleteCreatedMachines() throws ProviderException {
        for (var machine : created) {
            provider().delete(machine.context(), machine.id());
        }
        created.clear();
    }

    @Test
    void shouldAcceptValidSettingsWithoutCreatingAnything() throws ProviderException {
        assertThat(provider().name()).isNotBlank();
        assertThat(provider().check(own(), List.of(type()))).isEmpty();
        assertThat(live(own())).isEmpty();
    }

    @Test
    void shouldListTheMachinesThatItCreated() throws ProviderException {
        var machine = create(own(), first);
        create(own(), second);

        assertThat(machine.id()).isEqualTo(first);
        assertThat(machine.state()).isIn(Machine.State.STARTING, Machine.State.RUNNING);
        assertThat(live(own())).containsExactlyInAnyOrder(first, second);
    }

    @Test
    void shouldStartOneMachineWhenCreateIsRepeated() throws ProviderException {
        var machine = create(own(), first);
        var repeated = create(own(), first);

        assertThat(repeated.id()).isEqualTo(first);
        if (!machine.providerId().isEmpty()) {
            assertThat(repeated.providerId()).isEqualTo(machine.providerId());
        }
        assertThat(live(own())).containsExactly(first);
    }

    @Test
    void shouldListOnlyTheMachinesOfThisClusterAndPool() throws ProviderException {
        create(own(), first);

        assertThat(live(otherCluster())).as("The machines of another cluster").isEmpty();
        assertThat(live(otherPool())).as("The machines of another pool").isEmpty();
    }

    @Test
    void shouldDeleteOnlyTheNamedMachineAndAllowRepeats() throws ProviderException {
        create(own(), first);
        create(own(), second);

        provider().delete(own(), first);
        provider().delete(own(), first);
        provider().delete(own(), "unknown-" + unique);

        assertThat(live(own())).containsExactly(second);
    }

    @Test
    void shouldNotDeleteTheMachinesOfAnotherClusterOrPool() throws ProviderException {
        create(own(), first);

        provider().delete(otherCluster(), first);
        provider().delete(otherPool(), first);

        assertThat(live(own())).containsExactly(first);
    }

    @Test
    void shouldStartADeletedMachineAgainOnlyIfItHasForgottenIt() throws ProviderException {
        create(own(), first);
        provider().delete(own(), first);
        awaitConsistency();

        var repeated = create(own(), first);

        if (remembersDeletedMachines()) {
            assertThat(repeated.state()).isEqualTo(Machine.State.TERMINATED);
        }
        // A machine that runs again must be listed, so that the pool can delete it.
        assertThat(live(own())).isEqualTo(repeated.state() == Machine.State.TERMINATED ? List.of() : List.of(first));
    }

    Machine create(ProviderContext context, String id) throws ProviderException {
        created.add(new Created(context, id));
        var arguments = List.of("join", "not-a-token", "--attributes=moorage.machine:" + id);
        return provider().create(context, new MachineRequest(id, type(), arguments));
    }

    List<String> live(ProviderContext context) throws ProviderException {
        awaitConsistency();
        return provider().list(context).stream()
                .filter(machine -> machine.state() != Machine.State.TERMINATED)
                .map(Machine::id)
                .toList();
    }

    ProviderContext own() {
        return new ProviderContext("cluster-" + unique, "pool", settings());
    }

    // Both extend the own name, to catch a provider that compares prefixes.
    private ProviderContext otherCluster() {
        return new ProviderContext(own().cluster() + "-2", own().pool(), settings());
    }

    private ProviderContext otherPool() {
        return new ProviderContext(own().cluster(), own().pool() + "-2", settings());
    }
}
