package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.model.Driver;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import com.github.dockerjava.api.model.VolumeOptions;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The parser of the Docker parameter {@code mount}, which is limited to the named volumes of volume drivers. */
final class DriverVolume {
    private static final Pattern CSV_FIELD = Pattern.compile("\\G(?:\"((?:[^\"]++|\"\")*+)\"|([^,\"]++))(?:,|\\z)");

    private DriverVolume() {}

    /** Returns the mount, or throws {@link IllegalArgumentException} with the cause. */
    static Mount parse(String text) {
        var options = new TreeMap<String, String>();
        var driver = new Driver().withOptions(options);
        var mount =
                new Mount().withType(MountType.VOLUME).withVolumeOptions(new VolumeOptions().withDriverConfig(driver));
        int end = 0;
        for (var field = CSV_FIELD.matcher(text); field.find(); end = field.end()) {
            var pair = (field.group(1) == null ? field.group(2) : field.group(1).replace("\"\"", "\"")).split("=", 2);
            var value = pair.length == 2 ? pair[1] : "";
            switch (pair[0]) {
                case "type" -> require(value.equals("volume"), "supports only type=volume");
                case "source", "src" -> mount.withSource(value);
                case "target", "dst", "destination" -> mount.withTarget(ContainerMounts.target(value));
                case "readonly", "ro" -> mount.withReadOnly(!value.matches("false|0"));
                case "volume-driver" -> driver.withName(value);
                case "volume-opt" -> options.putAll(DockerParameters.split(List.of(value), "="));
                default -> require(false, "has the unknown field '%s'".formatted(pair[0]));
            }
        }
        require(
                end == text.length() && mount.getSource() != null && mount.getTarget() != null,
                "must have the form source=NAME,target=PATH");
        return mount;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException("Docker parameter 'mount' " + problem);
        }
    }
}
