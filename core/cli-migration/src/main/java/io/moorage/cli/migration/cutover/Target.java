package io.moorage.cli.migration.cutover;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.migration.plan.Dependencies;
import io.moorage.cli.migration.plan.Origin;
import io.moorage.cli.migration.plan.ServiceSpec;
import io.moorage.cli.migration.source.Api;
import io.moorage.cli.migration.source.Inventory;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The imported workloads that an ID selects. IDs cannot be shortened, because a move changes two clusters. */
public sealed interface Target {
    /** An app or pod, or the imported members of a group, each after its dependencies. */
    record Services(List<ServiceSpec> members, Inventory cluster) implements Target {
        public List<Origin> origins() {
            return members.stream().flatMap(member -> member.origin().stream()).toList();
        }
    }

    record Job(String name, Origin origin) implements Target {}

    static Target find(Api here, String id) {
        var name = id.replaceFirst("^job:", "");
        var job = id.startsWith("/") ? Optional.<Target>empty() : job(here, name);
        var services = id.startsWith("job:") ? Optional.<Target>empty() : services(here, id);
        if (job.isPresent() && services.isPresent()) {
            throw FailedException.usage(
                    "Cannot select '%s'.".formatted(id),
                    "Both a job and a service have that ID.",
                    "Write 'job:%s' or '/%s'.".formatted(id, id));
        }
        return job.or(() -> services)
                .orElseThrow(() -> FailedException.refused(
                        "Cannot find the imported workload '%s'.".formatted(id),
                        "No app, pod, group or job with that ID was imported.",
                        "Give the full ID, or run 'moor import --apply' first."));
    }

    private static Optional<Target> job(Api here, String name) {
        var answer = here.get(MasterClient.path("/v1/scheduler/job", name));
        return Origin.of(answer.json()).map(origin -> new Job(name, origin));
    }

    private static Optional<Target> services(Api here, String id) {
        var cluster = new Inventory();
        cluster.readMarathon(here);
        var members = ServiceSpec.all(cluster).stream()
                .filter(spec -> spec.origin().isPresent())
                .filter(spec -> Dependencies.isWithin(spec.id(), id.startsWith("/") ? id : "/" + id))
                .collect(Collectors.toMap(ServiceSpec::id, spec -> spec));
        var ordered = Dependencies.ofServices(cluster).order(members.keySet()).stream()
                .map(member -> Objects.requireNonNull(members.get(member)))
                .toList();
        return ordered.isEmpty() ? Optional.empty() : Optional.of(new Services(ordered, cluster));
    }
}
