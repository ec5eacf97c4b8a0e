package io.moorage.service.model;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of a service whose instance count follows its requests.
 *
 * @param concurrency the requests that one instance handles at a time
 * @param idleSeconds how long a service with a minimum of 0 stays awake without a request
 * @param waitSeconds how long a request or connection waits for an instance
 * @param queue how many requests or connections may wait at one proxy or agent
 * @param ignore the paths whose requests are no demand; empty for the default
 */
public record RequestScale(
        int concurrency, int idleSeconds, int waitSeconds, int queue, Optional<List<String>> ignore) {

    /** Returns the paths that neither wake the service nor keep it awake. A check of "/" shares its path with users. */
    public List<String> ignoredPaths(AppDefinition app) {
        return ignore.orElseGet(() -> Stream.of(
                        app.healthChecks().stream()
                                .filter(check -> check.protocol().http())
                                .map(HealthCheckDefinition::path),
                        app.lifecycle().rollout().readiness().stream().map(ReadinessCheck::path),
                        Stream.of("/metrics"))
                .flatMap(paths -> paths)
                .map(path -> path.split("\\?", 2)[0])
                .filter(path -> !path.equals("/"))
                .distinct()
                .toList());
    }
}
