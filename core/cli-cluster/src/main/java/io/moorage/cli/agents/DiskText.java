package io.moorage.cli.agents;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.text.Words;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Formats an agent's disk account. Each text is empty if the agent reports none. */
public record DiskText(JsonNode disk) {
    /** Returns the used part of the fullest file system, by bytes or inodes. */
    String percent() {
        return disk.path("fileSystems")
                .valueStream()
                .map(one -> Math.max(used(one, "Bytes"), used(one, "Inodes")))
                .max(Comparator.naturalOrder())
                .map(used -> Math.round(100 * used) + "%")
                .orElse("");
    }

    public List<String> fileSystems() {
        return disk.path("fileSystems")
                .valueStream()
                .map(one -> "%s: %s, %s of %s free, %d%% of inodes used"
                        .formatted(
                                one.path("name").asText(),
                                one.path("status").asText(),
                                size(one.path("freeBytes")),
                                size(one.path("totalBytes")),
                                Math.round(100 * used(one, "Inodes"))))
                .toList();
    }

    public String kinds() {
        return disk.path("usedBytes")
                .propertyStream()
                .map(kind -> kind.getKey() + " " + size(kind.getValue()))
                .collect(Collectors.joining(", "));
    }

    public String cleanup() {
        if (disk.isMissingNode()) {
            return "";
        }
        return (disk.path("managed").asBoolean() ? "removes unused images" : "keeps all images (no --manage-disk)")
                + (disk.has("taskLogMaxBytes")
                        ? ", keeps %s of each log".formatted(size(disk.path("taskLogMaxBytes")))
                        : ", keeps whole logs (no --task-log-max)");
    }

    private static double used(JsonNode fileSystem, String unit) {
        double total = fileSystem.path("total" + unit).asDouble();
        return total > 0 ? 1 - fileSystem.path("free" + unit).asDouble() / total : 0;
    }

    private static String size(JsonNode bytes) {
        return Words.mebibytes(Math.round(bytes.asDouble() / (1 << 20) * 10) / 10.0);
    }
}
