package io.moorage.cli.workload;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.service.App;
import io.moorage.cli.workload.service.Services;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The native format of apps. */
final class ServiceAdapter implements KindAdapter {
    private final AskingVerb verb;
    private final Services services;
    private List<App> apps = List.of();
    private List<Task> tasks = List.of();

    ServiceAdapter(AskingVerb verb, MasterClient master) {
        this.verb = verb;
        services = new Services(master);
    }

    @Override
    public Submission submission(Definition definition, Submission.Options options, Map<String, Definition> siblings) {
        return new ServiceRun(verb, services.master(), definition, options);
    }

    @Override
    public Optional<Listing> list(Consumer<FailedException> failed) {
        var list = KindAdapter.orEmpty(services::apps, failed);
        var table = new Table("APP", "STATE", "RUNNING", "HEALTH", "CPUS", "MEMORY", "CHANGED");
        for (App app : list) {
            table.row(
                    app.id(),
                    app.state(),
                    "%d/%d".formatted(app.running(), app.instances()),
                    app.checked() ? "%d/%d".formatted(app.healthy(), app.instances()) : "-",
                    Words.number(app.cpus()),
                    Words.mebibytes(app.memMib()),
                    Words.relative(app.version(), verb.now()));
        }
        return Optional.of(new Listing("apps", list.stream().map(App::json).toList(), table));
    }

    @Override
    public List<WorkloadCommands> find(String id, boolean optional) {
        if (optional ? services.accessible() : services.present()) {
            apps = services.apps();
            tasks = services.tasks();
        }
        return matching(app -> app.id().equals(absolute(id)), task -> task.id().equals(id), id);
    }

    @Override
    public List<WorkloadCommands> findAbbreviated(String id) {
        return matching(app -> app.id().endsWith(absolute(id)), task -> task.isMeantBy(id), id);
    }

    @Override
    public Optional<String> suggestion() {
        var known = apps.stream().limit(WorkloadLookup.LISTED_MAX).map(App::id).collect(Collectors.joining(", "));
        return apps.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Apps: %s%s.".formatted(known, apps.size() > WorkloadLookup.LISTED_MAX ? ", and more" : ""));
    }

    @Override
    public boolean explains() {
        return true;
    }

    private List<WorkloadCommands> matching(Predicate<App> isApp, Predicate<Task> isTask, String id) {
        return Stream.<WorkloadCommands>concat(
                        apps.stream().filter(isApp).map(app -> new AppCommands(verb, services, app)),
                        tasks.stream().filter(isTask).map(task -> new TaskCommands.OfApp(verb, id, services, task)))
                .toList();
    }

    private static String absolute(String id) {
        return id.startsWith("/") ? id : "/" + id;
    }
}
