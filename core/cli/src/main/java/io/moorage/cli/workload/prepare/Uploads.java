package io.moorage.cli.workload.prepare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.cli.workdir.LocalBundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Replaces the local directory or file in a volume's {@code upload} with the ID of its bundle. */
final class Uploads implements Preparation {
    private static final String FIELD = "upload";

    /** The omitted paths are those that other volumes cover. */
    private record Source(Path path, List<String> omitted) {}

    private final Map<Source, LocalBundle> bundles = new HashMap<>();

    @Override
    public boolean appliesTo(ObjectNode task) {
        return task.path("volumes").propertyStream().anyMatch(volume -> isLocal(volume.getValue()));
    }

    @Override
    public void stub(ObjectNode task) {
        task.path("volumes").forEach(volume -> {
            if (isLocal(volume)) {
                ((ObjectNode) volume).put(FIELD, PLACEHOLDER);
            }
        });
    }

    @Override
    public void prepare(ObjectNode task, Destination to) {
        task.path("volumes").forEachEntry((target, value) -> {
            if (isLocal(value) && value instanceof ObjectNode volume) {
                var path = to.path(volume, FIELD, volume.get(FIELD).asText());
                if (Files.isRegularFile(path)) {
                    volume.put("file", LocalBundle.FILE);
                }
                var bundle = bundles.computeIfAbsent(
                        new Source(path, covered(task, target)),
                        source -> Files.isRegularFile(path)
                                ? LocalBundle.ofFile(to.verb(), to.master(), path)
                                : new LocalBundle(to.verb(), to.master(), path, source.omitted()));
                volume.put(FIELD, to.dryRun() ? bundle.id(to.role()) : bundle.upload(to.role()));
            }
        });
    }

    /** A file stays in the upload, because a read-only directory needs it as a mount point. */
    private static List<String> covered(ObjectNode task, String target) {
        return task.path("volumes")
                .propertyStream()
                .filter(other -> other.getKey().startsWith(target + "/")
                        && !other.getValue().has(FIELD)
                        && !other.getValue().has("host"))
                .map(other -> other.getKey().substring(target.length() + 1))
                .sorted()
                .toList();
    }

    private static boolean isLocal(JsonNode volume) {
        return volume.path(FIELD).isTextual()
                && !BundleManifest.isId(volume.get(FIELD).asText());
    }

    @Override
    public boolean isSlow() {
        return false;
    }
}
