package io.moorage.api.discovery;

import io.moorage.api.Experimental;
import java.util.List;

/**
 * What the catalog knows about a {@link RoutedWorkload}. It replaces the previous status.
 *
 * @param name the workload's {@code KIND:ID}
 * @param urls where the running proxies serve its routes
 * @param problems why a route gets no requests, or a setting has no effect
 * @param inUse whether a request was running or waiting since the previous status. For a workload with a queue, such a status
 *     arrives with the first request, and then about every second.
 * @param counted whether every proxy of the workload's role reports its requests
 * @since 0.6
 */
@Experimental(since = "0.6")
public record RouteStatus(String name, List<String> urls, List<String> problems, boolean inUse, boolean counted) {
    public RouteStatus {
        urls = List.copyOf(urls);
        problems = List.copyOf(problems);
    }
}
