package io.moorage.cli.workload;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.command.ViewVerb;
import io.moorage.protocol.api.ViewApi;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "describe",
        description = "Show the details of a service, job, task or agent.",
        footer = {"", "If a workload or task has the same name as an agent, use the agent's full ID."})
public final class DescribeVerb extends ViewVerb {
    @Parameters(
            paramLabel = "ID",
            description = "ID of a workload or task, KIND:ID, or an agent's ID, ID suffix (A1) or hostname")
    private String id = "";

    public DescribeVerb(Invocation invocation) {
        super(invocation);
    }

    public DescribeVerb(Invocation invocation, String id) {
        this(invocation);
        this.id = id;
    }

    @Override
    protected ExitCode run() {
        return show(ApiRequest.of(ViewApi.VIEW_DESCRIPTION).query("id", id), "Cannot describe '" + id + "'.");
    }
}
