package io.moorage.hosting.link;

import io.moorage.api.PluginId;
import io.moorage.api.format.Compatible;
import io.moorage.api.format.TypeName;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerDescription;
import java.util.Optional;

/** What a host tells the master. */
public sealed interface FromHost {
    /**
     * The first message of a link.
     *
     * @param spiVersion the SPI version that the master must have. The plugin runs on the host's SPI, so this is that of the
     *     previous release
     * @param process names this life of the host's process: its next link takes the place of its last one
     * @param secret what the master gave the process if it started it itself; else a token of whoever did, if the master asks for one
     */
    @TypeName("Hello")
    record Hello(
            int protocolVersion,
            String spiVersion,
            PluginId id,
            String version,
            String sha256,
            SchedulerDescription description,
            String process,
            String secret)
            implements FromHost {
        public Hello withoutSecret() {
            return new Hello(protocolVersion, spiVersion, id, version, sha256, description, process, "");
        }

        @Override
        public String toString() {
            return "Hello[%s %s of process %s]".formatted(id.value(), version, process);
        }
    }

    /**
     * The scheduler is made.
     *
     * @param listensToStateLimit true if it is a {@code StateLimitListener}
     */
    @TypeName("Created")
    record Created(
            long call,

            @Compatible("An older master ignores it, and an older host is never asked.")
            Optional<Boolean> listensToStateLimit)
            implements FromHost {
        public Created {
            listensToStateLimit = listensToStateLimit == null ? Optional.empty() : listensToStateLimit;
        }
    }

    /** The response to {@link ToHost.AcceptsWhenFull}. */
    @Compatible("Only a master that asks receives it.")
    @TypeName("Decided")
    record Decided(long call, boolean accepts) implements FromHost {}

    /** What the scheduler answers to the event of that call. */
    @TypeName("Returned")
    record Returned(long call, Batch batch) implements FromHost {}

    /** The call has failed; the scheduler goes on. */
    @TypeName("Failed")
    record Failed(long call, String sentence) implements FromHost {}
}
