package io.moorage.benchmarks.frameworks;

import io.moorage.api.Blob;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.pf4j.Extension;

/**
 * What the benchmark of plugins puts into its zips. Asked for {@code /ID} it tells how many offers it has had; asked for {@code
 * /ID/offer} it answers when it gets the next one. Called like a {@link Harm} it does that to each offer.
 */
@Extension
public final class ProbeScheduler implements SchedulerFactory {
    static final String NAME = "/name.txt";
    private static final Duration LONG = Duration.ofHours(1);
    private static final int RAVINGS = 100_000;

    private final String id;

    /** What a hostile one does when it is offered something. */
    enum Harm {
        /** Wants every offer again as soon as it has refused it. */
        REFUSES,
        THROWS,
        /** Never returns. */
        BLOCKS,
        /** Says more than a batch may hold. */
        RAVES;

        String pluginId() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Optional<Harm> of(String pluginId) {
            return Arrays.stream(values())
                    .filter(harm -> harm.pluginId().equals(pluginId))
                    .findFirst();
        }
    }

    /** PF4J makes it. */
    public ProbeScheduler() {
        try (var in = ProbeScheduler.class.getResourceAsStream(NAME)) {
            id = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public SchedulerDescription describe() {
        return new SchedulerDescription(
                new FrameworkInfo(id, "", List.of(Role.DEFAULT), Duration.ofHours(1), Set.of(), "", ""),
                List.of("/" + id));
    }

    @Override
    public Scheduler create(Start start) {
        return new Probe(Harm.of(id));
    }

    private static final class Probe implements Scheduler {
        private final Optional<Harm> harm;
        private Optional<RequestId> asked = Optional.empty();
        private long offers;

        Probe(Optional<Harm> harm) {
            this.harm = harm;
        }

        @Override
        public Batch on(Delivery delivery) {
            if (delivery.event() instanceof SchedulerEvent.Offers made) {
                return harm.isPresent() ? harm(harm.get(), made) : decline(made, LONG);
            }
            if (!(delivery.event() instanceof SchedulerEvent.Requested requested)) {
                return Batch.NOTHING;
            }
            if (!requested.request().path().endsWith("/offer")) {
                return Batch.of(respond(requested.requestId(), offers));
            }
            asked = Optional.of(requested.requestId());
            return Batch.of(new SchedulerCall.Revive(Set.of()));
        }

        private Batch harm(Harm what, SchedulerEvent.Offers made) {
            return switch (what) {
                case REFUSES -> decline(made, Duration.ZERO);
                case THROWS ->
                    throw new IllegalStateException("Deliberate failure: this benchmark plugin throws on every offer.");
                case BLOCKS -> block();
                case RAVES -> new Batch(Collections.nCopies(RAVINGS, new SchedulerCall.Revive(Set.of())));
            };
        }

        private static Batch block() {
            while (true) {
                LockSupport.park();
            }
        }

        private Batch decline(SchedulerEvent.Offers made, Duration refused) {
            offers += made.offers().size();
            var calls = new ArrayList<SchedulerCall>();
            calls.add(new SchedulerCall.Decline(
                    made.offers().stream().map(offer -> offer.id()).toList(), new Filters(refused)));
            if (harm.isPresent()) {
                calls.add(new SchedulerCall.Revive(Set.of()));
            }
            asked.ifPresent(requestId -> calls.add(respond(requestId, offers)));
            asked = Optional.empty();
            return new Batch(calls);
        }

        private static SchedulerCall respond(RequestId requestId, long number) {
            return new SchedulerCall.Respond(
                    requestId, new Response(200, Map.of(), Blob.utf8("{\"offers\":%d}".formatted(number))));
        }
    }
}
