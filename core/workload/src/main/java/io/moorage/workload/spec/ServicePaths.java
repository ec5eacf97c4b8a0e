package io.moorage.workload.spec;

import io.moorage.api.Experimental;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Stream;

/** Resolves the relative paths by which services and groups depend on others, as the service framework does. */
@Experimental
public final class ServicePaths {
    private ServicePaths() {}

    /** Returns the absolute paths that a dependency of the service or group {@code own} can mean. The first one that exists counts. */
    public static List<String> candidates(String own, String dependency) {
        return dependency.startsWith("/")
                ? List.of(normalize(dependency))
                : Stream.of("/", "/../")
                        .map(step -> normalize(own + step + dependency))
                        .filter(path -> !path.startsWith(normalize(own) + "/"))
                        .toList();
    }

    /** Returns whether a service has this path, or is in the group that has it. */
    public static boolean covers(String path, String service) {
        return (normalize(service) + "/").startsWith(path + "/");
    }

    private static String normalize(String path) {
        var segments = new ArrayDeque<String>();
        for (var segment : path.split("/", -1)) {
            if (segment.equals("..")) {
                segments.pollLast();
            } else if (!segment.isEmpty() && !segment.equals(".")) {
                segments.add(segment);
            }
        }
        return "/" + String.join("/", segments);
    }
}
