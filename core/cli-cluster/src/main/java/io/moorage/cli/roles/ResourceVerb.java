package io.moorage.cli.roles;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.protocol.api.ClusterResourceApi;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "resource",
        description = "Manage cluster resources, which belong to no agent, such as license seats.",
        footer = {
            "",
            "list             list cluster resources and their use",
            "set NAME TOTAL   declare a resource, or change its total; running tasks keep what they hold",
            "remove NAME      remove a resource that no task holds"
        })
public final class ResourceVerb extends AskingVerb {
    private static final String SEE_LIST = "See the current ones with 'moor resource list'.";

    enum Action {
        list,
        set,
        remove
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.list;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "the name that definitions request")
    private Optional<String> name = Optional.empty();

    @Parameters(index = "2", arity = "0..1", paramLabel = "TOTAL", description = "how much all tasks may hold together")
    private Optional<Double> total = Optional.empty();

    public ResourceVerb(Invocation context) {
        super(context);
    }

    @Override
    protected ExitCode run() {
        switch (action) {
            case list -> list();
            case set -> set(name.orElseThrow(this::usage), total.orElseThrow(this::usage));
            case remove -> remove(name.orElseThrow(this::usage));
        }
        return ExitCode.OK;
    }

    private void list() {
        var resources = call(
                        ApiRequest.of(ClusterResourceApi.LIST_CLUSTER_RESOURCES),
                        "Cannot list the cluster resources.",
                        "Run 'moor doctor' to diagnose the problem.")
                .resources();
        if (resources.isEmpty()) {
            say("There are no cluster resources. Declare one with 'moor resource set seats 20'.");
            return;
        }
        var table = new Table("NAME", "TOTAL", "USED", "DISCONNECTED HOLDERS");
        resources.forEach(one -> table.row(
                one.name(),
                Words.number(one.total()),
                Words.number(one.used()),
                one.disconnected().isEmpty() ? "-" : String.join(", ", one.disconnected())));
        say((Object) table);
    }

    private void set(String resource, double amount) {
        call(
                ApiRequest.of(ClusterResourceApi.SET_CLUSTER_RESOURCE, resource)
                        .with(new ClusterResourceApi.ClusterResourceRequest(amount)),
                "Cannot set cluster resource '%s'.".formatted(resource),
                SEE_LIST);
        say("Cluster resource '%s' now has a total of %s.".formatted(resource, Words.number(amount)));
    }

    private void remove(String resource) {
        call(
                ApiRequest.of(ClusterResourceApi.REMOVE_CLUSTER_RESOURCE, resource),
                "Cannot remove cluster resource '%s'.".formatted(resource),
                SEE_LIST);
        say("Removed cluster resource '%s'.".formatted(resource));
    }

    private FailedException usage() {
        boolean sets = action == Action.set;
        return FailedException.usage(
                "Invalid arguments for 'moor resource %s'.".formatted(action),
                sets ? "A name and a total are required." : "A name is required.",
                sets ? "moor resource set seats 20" : "moor resource remove seats");
    }
}
