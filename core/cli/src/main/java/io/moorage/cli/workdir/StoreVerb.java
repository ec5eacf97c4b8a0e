package io.moorage.cli.workdir;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Table;
import io.moorage.protocol.api.StoreApi;
import picocli.CommandLine.Command;

@Command(
        name = "store",
        description = "Show what each role keeps in the cluster's store, its quota, and when it is deleted.")
public final class StoreVerb extends AskingVerb {
    public StoreVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() {
        var list = call(
                ApiRequest.of(StoreApi.LIST_STORE_AREAS).takingMinutes(),
                "Cannot list the store.",
                "It needs masters of release 0.5 or later. Run 'moor doctor' to diagnose other problems.");
        var table = new Table("AREA", "ROLE", "USED", "QUOTA", "DELETED");
        list.areas()
                .forEach(area -> table.row(
                        area.area(),
                        area.role(),
                        LocalBundle.size(area.bytes()),
                        area.quotaBytes().map(LocalBundle::size).orElse("none"),
                        area.deletion()));
        say(table.isEmpty() ? "The store has no bundles or archived tasks of your roles.\n" : table);
        return ExitCode.OK;
    }
}
