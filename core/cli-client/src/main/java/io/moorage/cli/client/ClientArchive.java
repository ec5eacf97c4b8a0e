package io.moorage.cli.client;

import java.util.Set;

/** What the client archive leaves out, because it has only the jars of the client commands. */
public final class ClientArchive {
    private static final Set<String> ABSENT = Set.of(
            "agent",
            "backup",
            "bench",
            "cache",
            "classpath",
            "cluster",
            "doctor",
            "down",
            "import",
            "ingress",
            "master",
            "plugin",
            "proxy",
            "publish",
            "rehearse",
            "restore",
            "rules",
            "settings",
            "setup",
            "team",
            "token",
            "up");

    private ClientArchive() {}

    /** Returns whether this process runs from that archive, and the command is not in it. */
    public static boolean lacks(String command) {
        return isRunning() && ABSENT.contains(command);
    }

    /** Fails if this process runs from that archive. */
    public static void reject(String action, String alternative) {
        if (isRunning()) {
            throw FailedException.usage(
                    "Cannot %s.".formatted(action), "This installation has only the client commands.", alternative);
        }
    }

    /** The archive's launchers set this property. */
    private static boolean isRunning() {
        return Boolean.getBoolean("moorage.clientArchive");
    }
}
