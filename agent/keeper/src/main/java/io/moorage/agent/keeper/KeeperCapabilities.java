package io.moorage.agent.keeper;

import java.util.List;
import java.util.Optional;

/** The capabilities of this keeper, and those that each request needs. A keeper can be older than its agent. */
final class KeeperCapabilities {
    private static final String START_WITH_FILES = "start-with-files";

    static final List<String> ADVERTISED = List.of("capabilities", START_WITH_FILES);

    static final int COUNT_MAX = 256;
    static final int NAME_BYTES_MAX = 128;

    private KeeperCapabilities() {}

    /** The switch has no default, so a new request does not compile until its capability is decided. */
    static Optional<String> requiredBy(Message.Request request) {
        return switch (request) {
            case Message.Hello hello -> Optional.empty();
            case Message.Start start ->
                start.request().files().isEmpty() ? Optional.empty() : Optional.of(START_WITH_FILES);
            case Message.Signal signal -> Optional.empty();
            case Message.ListAfter list -> Optional.empty();
            case Message.Forget forget -> Optional.empty();
            case Message.Shutdown shutdown -> Optional.empty();
            case Message.ListCapabilities list -> Optional.empty();
        };
    }

    static Refusal missing(String capability) {
        return new Refusal(
                RefusalCode.VERSION,
                "Cannot send the request: the running keeper lacks the capability '%s'. Drain the agent and stop the keeper; the agent then starts a current one."
                        .formatted(capability));
    }
}
