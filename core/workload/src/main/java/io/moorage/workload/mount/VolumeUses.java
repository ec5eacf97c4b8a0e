package io.moorage.workload.mount;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Internal;
import io.moorage.api.Role;
import io.moorage.api.VolumeWriter;
import io.moorage.api.volume.VolumeClaim;
import io.moorage.api.volume.VolumeClaim.Access;
import io.moorage.api.volume.VolumeUse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives the claims on named volumes from a definition. */
@Internal
public final class VolumeUses {
    private static final List<String> PARTS = List.of("steps", "containers", "components");

    private VolumeUses() {}

    /** Returns the name of a definition in the format {@code moorage: 1}, as claims spell it. */
    public static String workload(JsonNode definition) {
        return VolumeWriter.name(
                definition.path("kind").asText().toLowerCase(Locale.ROOT),
                definition.path("id").asText());
    }

    /** Returns how claims may spell a workload that is given as {@code KIND:ID}, with the kind that serves it. */
    public static Stream<String> spellings(String name) {
        var parts = name.split(":", 2);
        var kinds = switch (parts[0]) {
            case "batch", "cron" -> Stream.of("job", "workflow");
            case "pod" -> Stream.of("service");
            default -> Stream.of(parts[0]);
        };
        return kinds.map(kind -> VolumeWriter.name(kind, parts[parts.length - 1]));
    }

    /** Returns the value of the field {@code writers} in the entry of a volume. */
    public static Optional<VolumeClaim.Writers> writers(JsonNode volume) {
        return volume.optional("writers")
                .map(word -> word.asText().equals("many") ? VolumeClaim.Writers.MANY : VolumeClaim.Writers.ONE);
    }

    /** Reads a definition in the format {@code moorage: 1}. A job with parameters only holds its volumes, and its runs write. */
    public static List<VolumeUse> of(JsonNode definition) {
        var role = new Role(definition.path("role").asText(Role.DEFAULT.value()));
        boolean scheduled = definition.has("schedule");
        boolean stored = definition.has("parameters") && !scheduled;
        boolean finite =
                !scheduled && !stored && definition.path("kind").asText().matches("job|workflow");
        var uses = new ArrayList<VolumeUse>();
        var tasks = Stream.concat(
                Stream.of(definition),
                PARTS.stream().flatMap(parts -> definition.path(parts).valueStream()));
        tasks.forEach(task -> task.path("volumes").forEach(volume -> {
            if (volume.has("name")) {
                int count = Math.max(instances(definition), instances(task));
                boolean own = volume.path("perInstance").asBoolean();
                var access = access(
                        stored || volume.path("readOnly").asBoolean(), (count > 1 && !own) || hasParallelTasks(task));
                var claim = new VolumeClaim(workload(definition), access, finite, writers(volume), Optional.empty());
                uses.add(new VolumeUse(role, volume.get("name").asText(), own ? Math.max(1, count) : 0, claim));
            }
        }));
        return merge(uses.stream());
    }

    /**
     * Returns the claim of a mount. With no instance, it holds the volumes of all.
     *
     * @param instances the most that run at the same time
     * @param finite as in {@link VolumeClaim}
     */
    public static VolumeUse of(String workload, Role role, NamedMount mount, int instances, boolean finite) {
        var access = access(mount.readOnly(), instances > 1 && !mount.perInstance());
        int own = instances == 0 ? VolumeUse.INSTANCES_MAX : instances;
        return new VolumeUse(
                role,
                mount.name(),
                mount.perInstance() ? own : 0,
                new VolumeClaim(workload, access, finite, mount.writers(), Optional.empty()));
    }

    /** Returns one claim for each volume of a workload, with the widest access of its mounts. */
    public static List<VolumeUse> merge(Stream<VolumeUse> uses) {
        var byName = new LinkedHashMap<String, VolumeUse>();
        uses.forEach(use -> byName.merge(use.name(), use, (one, other) -> {
            var wider = one.claim().access().compareTo(other.claim().access()) >= 0 ? one.claim() : other.claim();
            return one.with(new VolumeClaim(
                    wider.workload(),
                    wider.access(),
                    wider.finite(),
                    one.claim().writers().or(other.claim()::writers),
                    wider.submission()));
        }));
        return List.copyOf(byName.values());
    }

    private static Access access(boolean readOnly, boolean parallel) {
        return readOnly ? Access.READ : parallel ? Access.PARALLEL_WRITE : Access.WRITE;
    }

    private static int instances(JsonNode task) {
        return Math.max(
                task.path("instances").asInt(), task.path("scale").path("max").asInt());
    }

    private static boolean hasParallelTasks(JsonNode task) {
        var array = task.path("array");
        boolean several = task.path("tasks").size() > 1
                || task.has("matrix")
                || array.asInt() > 1
                || array.asText().matches(".+[-,].+");
        return several && task.path("concurrency").asInt(Integer.MAX_VALUE) > 1;
    }
}
