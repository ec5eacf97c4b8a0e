package io.moorage.cli.migration.cutover;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.migration.plan.Dependencies;
import io.moorage.cli.migration.plan.ServiceSpec;
import io.moorage.cli.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/** Moves services: starts each in one cluster, switches its traffic, and stops it in the other. */
public record ServiceMove(Move move, Marathon old, Marathon here, SwitchCommand traffic) {
    private static final String REPEAT = "Repeat the command to keep waiting.";

    /** Checks all members before it moves the first. An undo moves them in reverse order. */
    public List<JsonNode> run(Target.Services target, boolean hostPathsReady) throws InterruptedException {
        boolean cutover = move.direction() == Direction.cutover;
        for (var service : target.members()) {
            checkVolumes(service, hostPathsReady || !cutover);
            checkOld(service);
        }
        if (cutover) {
            warnOfDependencies(target);
        }
        var results = new ArrayList<JsonNode>();
        for (var service : cutover ? target.members() : target.members().reversed()) {
            results.add(Json.object()
                    .put("id", service.id())
                    .put("kind", service.kind())
                    .put("instances", moveOne(service)));
        }
        return results;
    }

    private void checkVolumes(ServiceSpec service, boolean hostPathsReady) {
        if (service.hasStoredVolumes()) {
            throw move.failure(
                    service.id(),
                    "It has persistent or external volumes, and their data does not move.",
                    "Move it by hand: scale it to 0 in the cluster where it runs, copy the data or detach the volume, "
                            + "scale it up in the other, and switch its traffic. See docs/start/from-mesos.md#volumes.");
        }
        if (!hostPathsReady && !service.writableHostPaths().isEmpty()) {
            throw move.failure(
                    service.id(),
                    "It can write to %s on its host, and that data does not move."
                            .formatted(String.join(", ", service.writableHostPaths())),
                    "Prepare those paths on this cluster's hosts, then add --host-paths-ready.");
        }
    }

    private ServiceSpec checkOld(ServiceSpec service) {
        var there = old.definition(service);
        if (there.origin().equals(service.origin())) {
            throw move.failure(
                    service.id(),
                    "%s has the imported copy, not the original."
                            .formatted(old.api().address()),
                    "Give --marathon the address of the old cluster.");
        }
        if (move.direction() == Direction.cutover && there.instances() > 0 && !service.matches(there)) {
            throw move.failure(
                    service.id(),
                    "Its definition in the old cluster changed after the import.",
                    (service.instances() > 0 ? "Run 'moor import undo', then" : "Run")
                            + " 'moor import --apply' again, and repeat the cutover.");
        }
        return there;
    }

    private void warnOfDependencies(Target.Services target) {
        var dependencies = Dependencies.ofServices(target.cluster());
        var needed = target.members().stream()
                .flatMap(member -> dependencies.of(member.id()).stream())
                .collect(Collectors.toSet());
        ServiceSpec.all(target.cluster()).stream()
                .filter(other -> needed.contains(other.id()) && other.instances() == 0)
                .filter(other -> !target.members().contains(other))
                .forEach(other -> move.verb().warn("The dependency '%s' does not run here yet.".formatted(other.id())));
    }

    private int moveOne(ServiceSpec listed) throws InterruptedException {
        awaitUnlocked(old, listed);
        var service = here.definition(listed);
        var there = checkOld(service);
        var from = move.direction().from(old, here);
        var to = move.direction().to(old, here);
        int count = Math.max(there.instances(), service.instances());
        if (service.stopsFirst() || there.stopsFirst()) {
            // While it is stopped in both clusters, only the label has the count.
            if (count == 0) {
                count = service.importedInstances();
            } else if (service.instances() == 0 && service.importedInstances() != count) {
                here.put(service, service.withImportedInstances(count));
            }
            if (from.instances(service).unreachable()) {
                throw move.failure(
                        service.id(),
                        "An instance in %s is unreachable, and may still be running."
                                .formatted(from.api().address()),
                        "Wait for its agent, or shut that host down and mark the agent as gone. Then repeat the command.");
            }
            stop(from, service);
        }
        if (count == 0) {
            move.say("'%s' is stopped in both clusters, and stays stopped.".formatted(service.id()));
            return 0;
        }
        start(to, service, count);
        traffic.run(service.id(), awaitHealthy(from, to, service).healthy());
        // The new traffic may have broken it.
        awaitHealthy(from, to, service);
        stop(from, service);
        move.say("'%s' runs in %s.".formatted(service.id(), to.api().address()));
        return count;
    }

    private void start(Marathon cluster, ServiceSpec service, int count) throws InterruptedException {
        if (cluster.instances(service).wanted() < count) {
            awaitUnlocked(cluster, service);
            move.say("Starting %s of '%s' in %s."
                    .formatted(
                            Words.count(count, "instance"),
                            service.id(),
                            cluster.api().address()));
            cluster.scale(service, count);
        }
    }

    /** Readiness checks end with the deployment. The count is read each time, because an autoscaler can change it. */
    private Instances awaitHealthy(Marathon from, Marathon to, ServiceSpec service) throws InterruptedException {
        var opposite = move.direction().from("undo", "cutover");
        var remedy = "%s Find the cause%s, then repeat the command, or go back with 'moor import %s %s'."
                .formatted(
                        from.instances(service).wanted() > 0
                                ? "It still runs in %s.".formatted(from.api().address())
                                : "It is stopped in %s.".formatted(from.api().address()),
                        move.direction().to("", " with 'moor describe %s'".formatted(service.id())),
                        opposite,
                        service.id());
        var latest = new AtomicReference<Instances>();
        move.await(service.id(), remedy, () -> {
            var deployment = to.deployment(service);
            var instances = to.instances(service);
            latest.set(instances);
            return instances.healthy().size() < Math.max(1, instances.wanted())
                    ? Optional.of("%d of %d instances are healthy in %s"
                            .formatted(
                                    instances.healthy().size(),
                                    instances.wanted(),
                                    to.api().address()))
                    : deployment;
        });
        return Objects.requireNonNull(latest.get());
    }

    private void stop(Marathon cluster, ServiceSpec service) throws InterruptedException {
        if (cluster.instances(service).wanted() > 0) {
            awaitUnlocked(cluster, service);
            move.say(
                    "Stopping '%s' in %s.".formatted(service.id(), cluster.api().address()));
            cluster.scale(service, 0);
        }
        move.await(service.id(), REPEAT, () -> {
            var instances = cluster.instances(service);
            return instances.present() > 0 || instances.wanted() > 0
                    ? Optional.of("it has not stopped in " + cluster.api().address())
                    : cluster.deployment(service);
        });
    }

    private void awaitUnlocked(Marathon cluster, ServiceSpec service) throws InterruptedException {
        if (!cluster.force()) {
            move.await(service.id(), REPEAT + " --force overrides the deployment.", () -> cluster.deployment(service));
        }
    }
}
