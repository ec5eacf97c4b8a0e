package io.moorage.api.scheduler;

import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import io.moorage.api.TaskUsage;
import io.moorage.api.format.TypeName;
import io.moorage.api.machine.Machine;
import io.moorage.api.machine.ProviderException;
import java.util.List;

/** The result of an {@link IoCall}. Only the incarnation that made the call receives it. */
@Stable
public sealed interface IoEvent {
    /** A stream has ended without {@link IoCall.CloseStream}, or could not be opened. */
    @TypeName("StreamClosed")
    record StreamClosed(RequestId requestId, CloseCause cause) implements IoEvent {}

    /** The response to an outbound request, with any status. Header names are in lower case. */
    @TypeName("HttpResponded")
    record HttpResponded(String id, Response response) implements IoEvent {}

    /** An outbound request has no response. */
    @TypeName("HttpFailed")
    record HttpFailed(String id, FailureCause cause, String message) implements IoEvent {}

    /** The usage of those requested tasks that have a recent measurement. */
    @Experimental
    @TypeName("UsageRead")
    record UsageRead(List<TaskUsage> usage) implements IoEvent {
        public UsageRead {
            usage = List.copyOf(usage);
        }
    }

    /** The result of {@link IoCall.CallProvider}. */
    @TypeName("ProviderResponded")
    record ProviderResponded(String id, List<Machine> machines) implements IoEvent {
        public ProviderResponded {
            machines = List.copyOf(machines);
        }
    }

    /** An {@link IoCall.CallProvider} failed. */
    @TypeName("ProviderFailed")
    record ProviderFailed(String id, ProviderException.Kind kind, String message) implements IoEvent {}

    /**
     * The result of {@link IoCall.AwaitWithdrawal}.
     *
     * @param confirmed false if the wait timed out
     */
    @TypeName("Withdrawn")
    record Withdrawn(String id, boolean confirmed) implements IoEvent {}

    /** Why a stream ended. */
    enum CloseCause {
        DISCONNECTED,
        /** The client's buffer was full. */
        TOO_SLOW,
        /** The plugin has too many streams, or a header is invalid. */
        REJECTED
    }

    /** Why an outbound request failed. With the first three causes, nothing was sent. */
    enum FailureCause {
        NOT_ALLOWED,
        INVALID,
        TOO_MANY,
        CONNECTION,
        TIMEOUT,
        TOO_LARGE
    }
}
