package io.moorage.service.engine.rules;

import io.moorage.api.tenancy.Requester;
import io.moorage.framework.model.Refusal;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Group;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.EveryAgent;
import io.moorage.service.model.Refusals;
import io.moorage.workload.spec.Admission;
import io.moorage.workload.spec.ParameterProblem;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rules for a submitted definition that depend on the caller or on other apps, or that scaling can break. */
public final class DefinitionRules {
    private DefinitionRules() {}

    /** Checks the launch policy for an app, or for a pod and each of its containers. */
    public static Optional<Refusal> policy(Requester caller, AppDefinition app) {
        return Stream.concat(Stream.of(app), app.isPod() ? app.tasks().stream() : Stream.empty())
                .flatMap(task -> Admission.violation(caller, task.policySpec()).stream())
                .findFirst()
                .map(message -> Refusal.of(Refusal.Kind.FORBIDDEN, message));
    }

    /** Rejects a resource that the app, or a container of the pod, could never get. */
    public static Optional<Refusal> resources(Requester caller, AppDefinition app, Optional<AppDefinition> stored) {
        return app.tasks().stream()
                .flatMap(task -> Admission.unknownResource(
                        caller,
                        task.spec(),
                        stored.stream().flatMap(old -> old.tasks().stream()).map(AppDefinition::spec))
                        .stream())
                .findFirst()
                .map(message -> Refusals.invalidObject("/resources", message));
    }

    /** Rejects a Docker parameter with which the app, or a container of the pod, could not start. */
    public static Optional<Refusal> parameters(AppDefinition app) {
        var tasks = app.tasks();
        return IntStream.range(0, tasks.size())
                .boxed()
                .flatMap(i ->
                        ParameterProblem.find(
                                        tasks.get(i).spec(),
                                        tasks.get(i).options().process().limits())
                                .stream()
                                .map(problem -> Refusals.invalidObject(
                                        (app.isPod() ? "/containers(%d)".formatted(i) : "") + problem.path(),
                                        problem.message())))
                .findFirst();
    }

    /** Rejects a change of {@code everyAgent}, and a count for it, which only scaling can set. */
    public static Optional<Refusal> everyAgent(AppDefinition app, Optional<AppDefinition> stored) {
        if (stored.filter(before -> before.everyAgent() != app.everyAgent()).isPresent()) {
            return Optional.of(Refusals.invalidObject(
                    "/everyAgent", "Cannot be changed. Remove '%s' first, or use another ID.".formatted(app.id())));
        }
        return app.everyAgent() && app.instances() != 1
                ? Optional.of(Refusals.invalidObject("/instances", EveryAgent.CANNOT_SCALE))
                : Optional.empty();
    }

    public static Optional<Refusal> externalVolumes(AppDefinition app, Stream<App> others) {
        var volumes = app.options().externalVolumes();
        if (volumes.isEmpty()) {
            return Optional.empty();
        }
        if (app.instances() > 1) {
            return Optional.of(
                    Refusals.invalidObject("/instances", "An app with an external volume can have only one instance."));
        }
        if (app.lifecycle().upgrade().maximumOverCapacity() > 0) {
            return Optional.of(Refusals.invalidObject(
                    "/upgradeStrategy/maximumOverCapacity", "Must be 0 for an app with an external volume."));
        }
        return others.filter(other -> !other.id().equals(app.id()))
                .flatMap(other -> other.definition().options().externalVolumes().stream())
                .filter(used -> !used.shared()
                        && volumes.stream()
                                .anyMatch(own -> !own.shared() && own.name().equals(used.name())))
                .findFirst()
                .map(used -> Refusals.invalidObject(
                        "/container/volumes",
                        "Another app uses volume '%s'. Choose another name, or set 'shared'.".formatted(used.name())));
    }

    /** Keeps a tenant from creating a group in another's ID prefix, or from giving settings to a group above one. */
    public static Optional<Refusal> reservedGroup(Requester caller, Group group, boolean created) {
        var path = group.path().value();
        boolean hasSettings = group.enforceRole() || !group.dependencies().isEmpty();
        return caller.policy().idPrefixes().stream()
                .filter(prefix -> !caller.owns(prefix.role()))
                .filter(prefix -> prefix.covers(path)
                        ? created && caller.roles().stream().noneMatch(own -> own.within(prefix.role()))
                        : hasSettings && prefix.path().startsWith(path + "/"))
                .findFirst()
                .map(prefix -> Refusal.of(
                        Refusal.Kind.FORBIDDEN,
                        "Cannot configure group '%s': launch policy rule 'id_prefixes' reserves the name '%s' for another role."
                                .formatted(path, prefix.path())));
    }
}
