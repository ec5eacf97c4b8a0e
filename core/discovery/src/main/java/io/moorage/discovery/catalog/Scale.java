package io.moorage.discovery.catalog;

import java.util.List;

/**
 * How a proxy holds the requests of a service whose instance count follows them.
 *
 * @param concurrency the HTTP requests that an instance gets at a time; 0 for an ordinary service
 * @param sleeps whether having no instance is normal
 * @param retryAfterSeconds above 0 while requests must be rejected, because a start has failed
 * @param ignore the paths of health checks and metrics, whose requests are no demand
 */
public record Scale(
        int concurrency, int queue, int waitSeconds, boolean sleeps, int retryAfterSeconds, List<String> ignore) {
    public static final Scale NONE = new Scale();

    /** Creates the value of a service without the field. */
    public Scale() {
        this(0, 0, 0, false, 0, List.of());
    }

    public boolean followsRequests() {
        return concurrency > 0;
    }
}
