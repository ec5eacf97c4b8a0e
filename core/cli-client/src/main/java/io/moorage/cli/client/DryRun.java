package io.moorage.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/**
 * Calls a framework's dry-run route.
 *
 * <p>Cluster-wide limits, such as the number of apps, are checked for each definition separately.
 */
public final class DryRun {
    private DryRun() {}

    /** Returns empty if the caller is read-only or the framework is not running. */
    public static Optional<Answer> request(MasterClient master, String path, JsonNode body) {
        return Optional.of(master.post(path, Optional.of(body)))
                .filter(answer -> !answer.forbidden() && !answer.notFound());
    }
}
