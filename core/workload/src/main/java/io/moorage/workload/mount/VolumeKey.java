package io.moorage.workload.mount;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The name of a volume with its role. */
@Experimental
public record VolumeKey(Role role, String name) {
    /** The entry of a task's stored location that has its role and the names of its volumes. Neither can contain a space. */
    private static final String LOCATION = "@volumes";

    /** Records a task's volumes in its location, because the workload's definition may change while the task runs. */
    public static void addTo(Map<String, String> location, Role role, List<NamedMount> mounts) {
        if (!mounts.isEmpty()) {
            location.put(
                    LOCATION,
                    mounts.stream()
                            .map(NamedMount::name)
                            .distinct()
                            .collect(Collectors.joining(" ", role.value() + " ", "")));
        }
    }

    /** Returns the volumes in a location that {@code TaskCandidate.place} returned. */
    public static List<VolumeKey> in(Map<String, String> location) {
        var text = location.get(LOCATION);
        if (text == null) {
            return List.of();
        }
        var words = text.split(" ", -1);
        return Stream.of(words)
                .skip(1)
                .map(name -> new VolumeKey(new Role(words[0]), name))
                .toList();
    }
}
