package io.moorage.spark;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.mesos.Protos.ContainerInfo;
import org.apache.mesos.Protos.Parameter;
import org.apache.mesos.Protos.Volume;

/** The parser of the {@code spark.moorage.docker} properties. */
final class DockerContainers {
    private static final Pattern VOLUME = Pattern.compile("(/[^:]*):(/[^:]*)(?::(ro|rw))?");

    private DockerContainers() {}

    /** Uses the host's network, because executors connect to each other on ports that they choose themselves. */
    static ContainerInfo parse(String image, String volumes, String parameters) {
        return ContainerInfo.newBuilder()
                .setType(ContainerInfo.Type.DOCKER)
                .addAllVolumes(items(volumes).map(DockerContainers::volume).toList())
                .setDocker(ContainerInfo.DockerInfo.newBuilder()
                        .setImage(image)
                        .setNetwork(ContainerInfo.DockerInfo.Network.HOST)
                        .addAllParameters(items(parameters)
                                .map(DockerContainers::parameter)
                                .toList()))
                .build();
    }

    private static Stream<String> items(String list) {
        return Stream.of(list.split(",", -1)).map(String::strip).filter(item -> !item.isEmpty());
    }

    private static Volume volume(String text) {
        var parts = VOLUME.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "Cannot parse '%s' in 'spark.moorage.docker.volumes'. Write /HOST:/CONTAINER[:ro]."
                            .formatted(text));
        }
        return Volume.newBuilder()
                .setHostPath(parts.group(1))
                .setContainerPath(parts.group(2))
                .setMode("ro".equals(parts.group(3)) ? Volume.Mode.RO : Volume.Mode.RW)
                .build();
    }

    private static Parameter parameter(String text) {
        var parts = text.split("=", 2);
        if (parts.length < 2 || parts[0].isEmpty()) {
            throw new IllegalArgumentException(
                    "Cannot parse '%s' in 'spark.moorage.docker.parameters'. Write KEY=VALUE.".formatted(text));
        }
        return Parameter.newBuilder().setKey(parts[0]).setValue(parts[1]).build();
    }
}
