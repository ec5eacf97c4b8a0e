package io.moorage.master.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ClusterId;
import io.moorage.api.Epoch;
import io.moorage.api.Role;
import io.moorage.endpoints.SteadyClock;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.command.CapabilityGate;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.offer.Allocators;
import io.moorage.engine.registry.AppendCallback;
import io.moorage.engine.registry.AppendResult;
import io.moorage.engine.registry.CommittedImage;
import io.moorage.engine.registry.Registry;
import io.moorage.engine.registry.RegistryListener;
import io.moorage.engine.registry.RegistryStatus;
import io.moorage.engine.turn.DecidedImage;
import io.moorage.engine.turn.Released;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The registry loses an append in term 1, and reports a minute later that it leads. */
class LostAppendTest {
    private static final Epoch FIRST = new Epoch(new ClusterId("c"), 1);

    private final CountDownLatch termEnded = new CountDownLatch(1);
    private final List<String> failures = new CopyOnWriteArrayList<>();

    @Test
    void shouldKeepRunningWhenElectedAgain() throws Exception {
        runUntilLeadingIn(3);

        assertThat(failures).isEmpty();
    }

    @Test
    void shouldFailWhenTheTermNeverChanges() throws Exception {
        runUntilLeadingIn(1);

        assertThat(failures).singleElement().asString().contains("without a change of term");
    }

    private void runUntilLeadingIn(long term) throws InterruptedException {
        InstantSource time = () -> Instant.ofEpochSecond(termEnded.getCount() == 0 ? 60 : 0);
        var codec = new CborChangeCodec();
        try (var loop = new MasterLoop(
                new LosingRegistry(term),
                new DecidedImage(codec),
                codec,
                () -> EngineConfig.DEFAULT,
                CapabilityGate.among(Set::of),
                epoch -> new Allocators(new DrfAllocator(), Optional.empty()),
                new SteadyClock(time, () -> time.millis() * 1_000_000, () -> 0),
                new Outlet())) {
            loop.registryListener().leading(FIRST);
            loop.insist(FIRST, new Command.SetWeights(new Ticket(1), Map.of(new Role("a"), 2.0)));
            loop.start();
            assertThat(termEnded.await(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    private record LosingRegistry(long term) implements Registry {
        @Override
        public void start(CommittedImage image, RegistryListener listener) {}

        @Override
        public void append(Epoch epoch, byte[] command, AppendCallback callback) {
            callback.done(new AppendResult.Unknown("lost"));
        }

        @Override
        public boolean holdsLease() {
            return true;
        }

        @Override
        public RegistryStatus status() {
            return new RegistryStatus(term, true, 0, 0, Map.of());
        }

        @Override
        public void close() {}
    }

    private final class Outlet implements LoopOutlet {
        @Override
        public void began(Epoch epoch) {}

        @Override
        public void perform(Effect effect) {}

        @Override
        public void released(Epoch epoch, Released released) {}

        @Override
        public void ended(Epoch epoch, String reason) {
            termEnded.countDown();
        }

        @Override
        public void failed(String sentence, Throwable cause) {
            failures.add(sentence);
        }
    }
}
