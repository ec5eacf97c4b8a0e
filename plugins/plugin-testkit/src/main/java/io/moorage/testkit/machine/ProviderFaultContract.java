package io.moorage.testkit.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.moorage.api.machine.ProviderException;
import io.moorage.api.machine.ProviderException.Kind;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * The {@link NodeProviderContract}, and what a provider must do when its cloud misbehaves. It needs a fake cloud that can
 * {@link #inject} the faults.
 */
public abstract class ProviderFaultContract extends NodeProviderContract {
    /** What the fake cloud does from {@link #inject} until {@link #heal}. */
    public enum Fault {
        /** Lists come in pages of two machines. */
        SMALL_PAGES,
        /** The same, and every page but the first fails. */
        BROKEN_LATER_PAGES,
        /** Every request is rejected for exceeding a rate limit. */
        RATE_LIMIT,
        /** Every request is rejected for its credentials. */
        WRONG_CREDENTIALS,
        /** A request for a machine starts it, but the response is lost. */
        LOST_REPLY,
        /** No machine is available. */
        NO_CAPACITY,
        /** No request that reads shows the machines that started during this fault. */
        LAGGING_LIST
    }

    /** Creates the contract. */
    protected ProviderFaultContract() {}

    /** Returns the faults that the provider's cloud can have. Each becomes a test. */
    protected Set<Fault> faults() {
        return EnumSet.allOf(Fault.class);
    }

    /** Starts a fault. */
    protected abstract void inject(Fault fault) throws Exception;

    /** Ends the fault. */
    protected abstract void heal() throws Exception;

    /** Returns the ID of each machine that the fake cloud runs, without asking the provider. An ID that started twice appears twice. */
    protected abstract List<String> running() throws Exception;

    @TestFactory
    Stream<DynamicTest> shouldNeitherLeakNorDuplicateAMachine() {
        return faults().stream().sorted().map(fault -> DynamicTest.dynamicTest(fault.name(), () -> run(fault)));
    }

    private void run(Fault fault) throws Exception {
        // A cloud remembers IDs, and dynamic tests share this object.
        var id = fault.name().toLowerCase(Locale.ROOT).replace('_', '-') + "-" + unique;
        try {
            switch (fault) {
                case SMALL_PAGES, BROKEN_LATER_PAGES -> listAllPagesOrNone(fault, id);
                case RATE_LIMIT -> changeNothing(fault, Kind.THROTTLED, id);
                case WRONG_CREDENTIALS -> changeNothing(fault, Kind.REJECTED, id);
                case LOST_REPLY -> findTheMachineOfALostReply(id);
                case NO_CAPACITY -> reportMissingCapacity(id);
                case LAGGING_LIST -> startOneMachineWhileTheListLags(id);
            }
            assertThat(live(own())).as("The listed machines").containsExactlyInAnyOrderElementsOf(ownRunning());
        } finally {
            heal();
            deleteCreatedMachines();
        }
        awaitConsistency();
        assertThat(ownRunning()).as("The machines after their deletion").isEmpty();
    }

    private void listAllPagesOrNone(Fault fault, String prefix) throws Exception {
        var ids = IntStream.range(0, 5).mapToObj(index -> prefix + "-" + index).toList();
        for (var id : ids) {
            create(own(), id);
        }
        inject(fault);
        if (fault == Fault.SMALL_PAGES) {
            assertThat(live(own())).containsExactlyInAnyOrderElementsOf(ids);
        } else {
            failureOf("A list with a missing page", () -> live(own()));
        }
        heal();
    }

    private void changeNothing(Fault fault, Kind kind, String id) throws Exception {
        create(own(), id);
        inject(fault);

        assertThat(failureOf("create", () -> create(own(), id + "-2"))).isEqualTo(kind);
        assertThat(failureOf("list", () -> live(own()))).isEqualTo(kind);
        assertThat(failureOf("delete", () -> provider().delete(own(), id))).isEqualTo(kind);

        heal();
        assertThat(ownRunning()).containsExactly(id);
    }

    private void findTheMachineOfALostReply(String id) throws Exception {
        inject(Fault.LOST_REPLY);
        createUnlessUnknown(id);
        heal();
        assertThat(live(own())).containsExactly(id);

        create(own(), id);

        assertThat(ownRunning()).containsExactly(id);
    }

    private void reportMissingCapacity(String id) throws Exception {
        inject(Fault.NO_CAPACITY);

        assertThat(failureOf("create", () -> create(own(), id))).isEqualTo(Kind.NO_CAPACITY);

        heal();
        assertThat(ownRunning()).isEmpty();
    }

    private void startOneMachineWhileTheListLags(String id) throws Exception {
        inject(Fault.LAGGING_LIST);
        createUnlessUnknown(id);
        createUnlessUnknown(id);
        assertThat(ownRunning()).containsExactly(id);

        // The deletion may miss the machine. A later list must then show it, so that the pool deletes it again.
        provider().delete(own(), id);
        heal();
    }

    /** Any other kind of failure would tell the pool that no machine has started. */
    private void createUnlessUnknown(String id) {
        try {
            create(own(), id);
        } catch (ProviderException e) {
            assertThat(e.kind()).as(e::getMessage).isEqualTo(Kind.UNKNOWN);
        }
    }

    private List<String> ownRunning() throws Exception {
        return running().stream().filter(id -> id.contains(unique)).toList();
    }

    private static Kind failureOf(String description, ThrowingCallable call) {
        var failure = catchThrowableOfType(ProviderException.class, call);
        assertThat(failure).as("%s must fail", description).isNotNull();
        return failure.kind();
    }
}
