package io.moorage.cli.explain;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.command.ViewVerb;
import io.moorage.protocol.api.ViewApi;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "explain", description = "Explain why a workload is not running, and what would have to change.")
public final class ExplainVerb extends ViewVerb {

    @Parameters(
            paramLabel = "ID",
            description = "a workload (ID or KIND:ID), a task of a service, a framework ID or name, or a role")
    private String id = "";

    @Option(
            names = "--agent",
            paramLabel = "AGENT",
            description = "show the details for one agent: its ID, ID suffix (A1) or hostname")
    private Optional<String> agent = Optional.empty();

    @Option(names = "--details", description = "also show every rejected offer, rule and recent decision")
    private boolean details;

    @Option(
            names = "--of",
            paramLabel = "KIND",
            description = "type of the ID: 'framework', 'role', or the plugin that owns it, such as cron")
    private Optional<String> kind = Optional.empty();

    public ExplainVerb(Invocation invocation) {
        super(invocation);
    }

    public ExplainVerb(Invocation invocation, String id) {
        this(invocation);
        this.id = id;
    }

    @Override
    protected ExitCode run() {
        var request = ApiRequest.of(ViewApi.VIEW_EXPLANATION)
                .query("id", id)
                .query("agent", agent)
                .query("of", kind)
                .query("details", details);
        return show(request, "Cannot explain '" + id + "'.");
    }
}
