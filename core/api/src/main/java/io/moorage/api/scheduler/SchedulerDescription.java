package io.moorage.api.scheduler;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.Stable;
import io.moorage.api.demand.SharingLabels;
import io.moorage.api.tenancy.Tenancy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The framework description and HTTP routes of a scheduler.
 *
 * @param pathPrefixes the path prefixes that the scheduler serves, such as {@code /v2}, each with a leading slash and
 *     no trailing slash. A path matches if it equals the prefix or continues it with a slash. Two plugins must not
 *     claim the same prefix. Under {@code /moorage}, a plugin may claim only {@code /moorage/v1/ID} with its own ID,
 *     provided that the master does not use that path.
 * @param kinds the workload kinds that the scheduler serves, each at {@code /moorage/v1/workloads/KIND}
 * @param page the scheduler's tab in the web UI
 */
@Stable
public record SchedulerDescription(
        FrameworkInfo framework, List<String> pathPrefixes, List<String> kinds, Optional<Page> page) {

    public static final String WORKLOADS_PATH = "/moorage/v1/workloads";

    public SchedulerDescription {
        pathPrefixes = List.copyOf(pathPrefixes);
        kinds = kinds == null ? List.of() : List.copyOf(kinds);
        for (var kind : kinds) {
            if (!kind.matches("[a-z][a-z0-9-]{0,62}")) {
                throw new IllegalArgumentException(
                        "Kind '%s' is invalid: use up to 63 lower-case letters, digits and hyphens, starting with a letter."
                                .formatted(kind));
            }
        }
        if (page.isPresent()
                && pathPrefixes.stream().noneMatch(prefix -> (page.get().path() + "/").startsWith(prefix + "/"))) {
            throw new IllegalArgumentException("Page '%s' is not under any of the scheduler's path prefixes."
                    .formatted(page.get().path()));
        }
    }

    public SchedulerDescription(FrameworkInfo framework, List<String> pathPrefixes) {
        this(framework, pathPrefixes, List.of(), Optional.empty());
    }

    /** Returns a copy that serves the given workload kinds. Two plugins must not serve the same kind. */
    public SchedulerDescription withKinds(String... names) {
        return new SchedulerDescription(framework, pathPrefixes, List.of(names), page);
    }

    /** Returns a copy that has a tab in the web UI. */
    public SchedulerDescription withPage(String title, String path) {
        return new SchedulerDescription(framework, pathPrefixes, kinds, Optional.of(new Page(title, path)));
    }

    /** Returns the path prefixes and the paths of the kinds. */
    public List<String> servedPaths() {
        return Stream.concat(pathPrefixes.stream(), kinds.stream().map(kind -> WORKLOADS_PATH + "/" + kind))
                .toList();
    }

    /**
     * Returns a copy whose routes are open to tokens that are confined to roles. The scheduler must limit every request
     * to the roles of {@link Request#caller}, and apply that caller's launch policy to each workload that it accepts.
     */
    public SchedulerDescription withTenancy() {
        return new SchedulerDescription(Tenancy.declare(framework), pathPrefixes, kinds, page);
    }

    /** Returns a copy whose framework has a label, such as one of the {@link SharingLabels}. */
    public SchedulerDescription withLabel(String name, String value) {
        return new SchedulerDescription(SharingLabels.with(framework, name, value), pathPrefixes, kinds, page);
    }
}
