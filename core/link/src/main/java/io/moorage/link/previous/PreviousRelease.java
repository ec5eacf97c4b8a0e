package io.moorage.link.previous;

import io.moorage.link.Capabilities;
import java.util.Collection;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * What this version sends, and how it recognizes older peers, so that a cluster can roll from release 0.5.
 *
 * <p>The published API, the plugins and the Python client cannot depend on this package. Their code for the same purpose names this
 * class in a comment, so search for the name too.
 */
public final class PreviousRelease {
    /** The oldest release that works beside this version. */
    public static final String VERSION = "0.5";

    /** The SPI version that a plugin host requires of its master. */
    public static final String SPI_VERSION = VERSION + ".0";

    /** What {@code moor backup FILE} prints if the leader runs 0.5. */
    public static final String UNENCRYPTED_BACKUP =
            "The leader runs 0.5, so the file is unencrypted and omits the keys. Keep the cluster secret, and 'secret' and 'secret-keys' of its data directory.";

    /** The capabilities that every master and every agent of 0.5 has. It sends nothing that needs one to a peer without it. */
    private static final String SERVER_CAPABILITIES = """
            archive bundles capabilities config-files devices exec executors file-updates health-checks
            image-users mesh mesos-images models named-volumes networks port-forward protect-monitoring
            protect-services reclaim renewed-tokens secret-updates secrets stored-images task-files task-groups
            temporary-mounts withdrawals
            """;

    private static final String MASTER_CAPABILITIES = """
            agent-unregister connection-counts disk-account drain-moves key-rotation membership notify
            plugin-settings registry-position restore rules task-usage unmasked-frames
            """;

    private static final String AGENT_CAPABILITIES = """
            addresses first-sidecars group-lifecycle image-builds metrics process-volumes signal task-mailbox
            volume-paths
            """;

    private PreviousRelease() {}

    /** Returns whether a master or agent that advertises these capabilities runs a release before {@link #VERSION}. */
    public static boolean isOlder(Collection<String> advertised) {
        // One name that is new in 0.5, and one that the next release will still send for the sake of this version.
        return !advertised.contains("named-volumes") && !advertised.contains(Capabilities.WITNESSES);
    }

    /** Returns whether a master that advertises these capabilities uses only its flags. One that has not responded has none. */
    public static boolean ignoresSettings(Set<String> advertised) {
        return !advertised.isEmpty() && !advertised.contains(Capabilities.WITNESSES);
    }

    /** Returns whether a master that advertises these capabilities stores only the newest value of a secret. */
    public static boolean dropsSecretVersions(Set<String> advertised) {
        return ignoresSettings(advertised);
    }

    /** Returns the error for a server that {@link #isOlder}. The subject starts the sentence, as in "Agent 'a1'". */
    public static String tooOld(String subject) {
        return "%s runs a release before %s. Upgrade it to %s first.".formatted(subject, VERSION, VERSION);
    }

    /** Returns {@link Capabilities#MASTER} together with the capabilities that 0.5 expects of a master. */
    public static SortedSet<String> advertisedByMaster() {
        return union(Capabilities.MASTER, SERVER_CAPABILITIES + MASTER_CAPABILITIES);
    }

    /** Returns an agent's capabilities together with those that 0.5 expects of an agent. */
    public static SortedSet<String> advertisedByAgent(Set<String> own) {
        return union(own, SERVER_CAPABILITIES + AGENT_CAPABILITIES);
    }

    /** Returns whether this error is from a master of 0.5, where a token without roles is an administrator's anyway. */
    public static boolean rejectsAdminField(String error) {
        return error.contains("Unknown field 'admin'");
    }

    /** Returns whether this status is from a master of 0.5, which revokes only single tokens. */
    public static boolean lacksRevocations(int status) {
        return status == 404;
    }

    private static SortedSet<String> union(Set<String> own, String names) {
        return Capabilities.sorted(
                Stream.concat(own.stream(), Stream.of(names.split("\\s+", 0))).toList());
    }
}
