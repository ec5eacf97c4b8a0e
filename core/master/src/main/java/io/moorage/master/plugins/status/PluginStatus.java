package io.moorage.master.plugins.status;

import io.moorage.api.PluginId;
import io.moorage.hosting.PluginZip;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * One plugin as the operator sees it.
 *
 * @param id empty if the zip could not be read
 * @param source the zip's file, or where else it came from
 * @param bundled whether the product brought it along
 * @param sha256 of the zip, in hexadecimal digits; empty if it is none
 * @param place where its code runs: {@code master}, or a process of its own
 * @param reason why it does not run, or what it threw last; may be empty
 * @param errors how many callbacks threw
 * @param mailbox how many events wait
 * @param stops the most recent stops on this master, newest first
 */
public record PluginStatus(
        String id,
        String version,
        String source,
        boolean bundled,
        String sha256,
        String place,
        PluginState state,
        String reason,
        List<String> paths,
        String frameworkName,
        long errors,
        int mailbox,
        List<Stop> stops) {
    /** A stop of the plugin's scheduler. */
    public record Stop(Instant at, String reason) {}

    public boolean outOfProcess() {
        return !place.equals(PluginSource.MASTER);
    }

    /** Of a plugin whose zip is missing or rejected. */
    public static PluginStatus notHosted(PluginId id, String version, String sha256, Path file, String reason) {
        return new PluginStatus(
                id.value(),
                version,
                file.toString(),
                false,
                sha256,
                PluginSource.MASTER,
                PluginState.FAILED,
                reason,
                List.of(),
                "",
                0,
                0,
                List.of());
    }

    /** Returns the status of a loaded node provider. */
    public static PluginStatus provider(PluginZip zip, boolean bundled) {
        return new PluginStatus(
                zip.id().value(),
                zip.version(),
                zip.file().toString(),
                bundled,
                zip.sha256(),
                PluginSource.MASTER,
                PluginState.RUNNING,
                "",
                List.of(),
                "",
                0,
                0,
                List.of());
    }

    /** Of a zip that tells no id. */
    public static PluginStatus unreadable(Path file, boolean bundled, String reason) {
        return new PluginStatus(
                "",
                "",
                file.toString(),
                bundled,
                "",
                PluginSource.MASTER,
                PluginState.FAILED,
                reason,
                List.of(),
                "",
                0,
                0,
                List.of());
    }
}
