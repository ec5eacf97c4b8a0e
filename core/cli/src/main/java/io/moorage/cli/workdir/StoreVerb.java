package io.moorage.cli.workdir;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.LossConfirmation;
import io.moorage.cli.text.Table;
import io.moorage.protocol.api.LossRequest;
import io.moorage.protocol.api.StoreApi;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "store",
        description = "Show what each role keeps in the cluster's store, its quota, and when it is deleted.",
        footer = {
            "",
            "The masters refuse a store that is unmounted, emptied or replaced. If it is lost, 'moor store accept' lists what that costs, and then continues with the store that is there. It first fills that store from a copy in the leader's DATA/store-copy, where you can also put an agent's."
        })
public final class StoreVerb extends AskingVerb implements LossConfirmation.Flag {
    private enum Action {
        accept
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "ACTION",
            description = "accept: continue without a lost store or lost snapshots")
    private Optional<Action> action = Optional.empty();

    @Option(
            names = {"-y", "--yes"},
            description = LossConfirmation.YES)
    private boolean yes;

    public StoreVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public boolean givesUpData() {
        return yes;
    }

    @Override
    protected ExitCode run() {
        return action.isPresent() ? accept() : list();
    }

    private ExitCode accept() {
        var failure = "Cannot accept the store.";
        var request = ApiRequest.of(StoreApi.ACCEPT_STORE).takingMinutes();
        var response = new LossConfirmation(this, failure)
                .send(lose -> master().send(request.with(new LossRequest(lose))))
                .orFail(failure, "Run 'moor doctor' to see the state of the store.");
        answer(response.json());
        var result = request.read(response);
        result.filledFrom().ifPresent(copy -> say("Filled the store from the copy in '%s'.".formatted(copy)));
        result.locations().forEach(location -> say("The cluster now uses the store in '%s'.".formatted(location)));
        result.volumes().forEach(volume -> say("Removed the lost snapshots of volume '%s'.".formatted(volume)));
        result.warnings().forEach(this::warn);
        say("Take new snapshots with 'moor volume snapshot', and repeat 'moor run' for workloads with lost uploads.");
        return ExitCode.OK;
    }

    private ExitCode list() {
        var list = call(
                ApiRequest.of(StoreApi.LIST_STORE_AREAS).takingMinutes(),
                "Cannot list the store.",
                "Run 'moor doctor' to diagnose the problem.");
        var table = new Table("AREA", "ROLE", "USED", "QUOTA", "DELETED");
        list.areas()
                .forEach(area -> table.row(
                        area.area(),
                        area.role(),
                        LocalBundle.size(area.bytes()),
                        area.quotaBytes().map(LocalBundle::size).orElse("none"),
                        area.deletion()));
        say(table.isEmpty() ? "The store has nothing of your roles.\n" : table);
        return ExitCode.OK;
    }
}
