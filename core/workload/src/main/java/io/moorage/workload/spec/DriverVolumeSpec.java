package io.moorage.workload.spec;

import io.moorage.api.ContainerInfo.Parameter;
import io.moorage.api.Experimental;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A named volume of a Docker volume driver, which Marathon and Chronos call an external volume. */
@Experimental
public record DriverVolumeSpec(
        String containerPath, boolean readOnly, String name, String driver, List<Parameter> options) {
    public DriverVolumeSpec {
        options = List.copyOf(options);
    }

    /** Returns the volume in the CSV syntax of {@code docker run --mount}. */
    public Parameter parameter() {
        var fields = Stream.concat(
                Stream.of(
                        "source=" + name, "target=" + containerPath, "readonly=" + readOnly, "volume-driver=" + driver),
                options.stream().map(option -> "volume-opt=" + option.key() + "=" + option.value()));
        return new Parameter(
                "mount",
                fields.map(field -> field.matches("[^,\"]*") ? field : "\"" + field.replace("\"", "\"\"") + "\"")
                        .collect(Collectors.joining(",")));
    }
}
