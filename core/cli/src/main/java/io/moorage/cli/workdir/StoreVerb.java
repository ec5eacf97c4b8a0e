package io.moorage.cli.workdir;

import io.moorage.api.volume.DataLoss;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.LossConfirmation;
import io.moorage.cli.text.Table;
import io.moorage.protocol.api.LossRequest;
import io.moorage.protocol.api.StoreApi;
import java.util.List;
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
        accept,
        delete
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ACTION",
            description = "accept: continue without a lost store or lost snapshots; delete: delete a directory")
    private Optional<Action> action = Optional.empty();

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "DIRECTORY",
            description = "a workload's files, such as the backups in postgres.shop.db")
    private Optional<String> directory = Optional.empty();

    @Option(names = "--role", paramLabel = "ROLE", description = "the directory's role, if several have that name")
    private Optional<String> role = Optional.empty();

    @Option(
            names = {"-y", "--yes"},
            description = LossConfirmation.YES)
    private boolean yes;

    public StoreVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    public boolean givesUpData() {
        return yes;
    }

    @Override
    protected ExitCode run() {
        return action.map(given -> given == Action.accept ? accept() : delete()).orElseGet(this::list);
    }

    private ExitCode delete() {
        var failure = "Cannot delete the directory '%s'.".formatted(directory.orElse(""));
        var matches = directories().stream()
                .filter(one -> directory.equals(Optional.of(one.name()))
                        && role.map(one.role()::equals).orElse(true))
                .toList();
        if (matches.size() != 1) {
            throw FailedException.refused(
                    failure,
                    matches.isEmpty() ? "You have no such directory." : "Several roles have one.",
                    "Name one that 'moor store' lists, and its --role.");
        }
        var found = matches.getFirst();
        var loss = "%s in '%s' of role '%s', such as a database's backups"
                .formatted(LocalBundle.size(found.bytes()), found.name(), found.role());
        new LossConfirmation(this, failure).confirm(List.of(new DataLoss(found.name(), loss)));
        call(
                ApiRequest.of(StoreApi.DELETE_STORE_DIRECTORY, found.name())
                        .query("role", found.role())
                        .takingMinutes(),
                failure,
                "Repeat the command.");
        say("Deleted %s.".formatted(found.name()));
        return ExitCode.OK;
    }

    private List<StoreApi.StoreDirectory> directories() {
        return call(
                        ApiRequest.of(StoreApi.LIST_STORE_DIRECTORIES).takingMinutes(),
                        "Cannot list the store.",
                        "Run 'moor doctor' to diagnose the problem.")
                .directories();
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
        // A master of 0.5 has no such directories, and lacks the route.
        var request = ApiRequest.of(StoreApi.LIST_STORE_DIRECTORIES).takingMinutes();
        var named = new Table("DIRECTORY", "ROLE", "USED");
        master().send(request)
                .json()
                .path("directories")
                .forEach(one -> named.row(
                        one.path("name").asText(),
                        one.path("role").asText(),
                        LocalBundle.size(one.path("bytes").asLong())));
        if (!named.isEmpty()) {
            say("");
            say(named);
        }
        return ExitCode.OK;
    }
}
