package io.moorage.cli.membership;

import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.MasterSearch;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.LossConfirmation;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.MembershipApi;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "masters",
        description = "List, add or remove masters.",
        footer = {
            "",
            "list                  show the leader, its term, and how many log entries each master lags",
            "add HOST:PORT...      add masters that were started with 'moor master --join'",
            "remove HOST:PORT...   remove masters, running or not",
            "",
            "A stopped master stays listed as a standby for five seconds. Its own /moorage/v1/ready shows whether it is ready."
        })
public final class MastersVerb extends AskingVerb implements LossConfirmation.Flag {
    private static final ApiRequest<?, MembershipApi.MasterList> LIST = ApiRequest.of(MembershipApi.LIST_MASTERS);
    private static final Duration CHANGE_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);

    enum Action {
        list,
        add,
        remove
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.list;

    @Parameters(index = "1..*", split = ",", paramLabel = "HOST:PORT", description = "HTTP addresses of the masters")
    private List<String> addresses = new ArrayList<>();

    @Option(names = "--yes", description = "with remove: " + LossConfirmation.YES)
    private boolean yes;

    public MastersVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    public boolean givesUpData() {
        return yes;
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        if (addresses.isEmpty() != (action == Action.list)) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor masters %s'.".formatted(action),
                    "'add' and 'remove' need addresses; 'list' takes none.",
                    "Example: moor masters add 10.0.0.2:5050 10.0.0.3:5050");
        }
        var client = master();
        var named = addresses.stream()
                .map(text -> MasterAddress.parse(text, "the arguments").authority())
                .distinct()
                .toList();
        var masters =
                client.send(LIST).orFail("Cannot list the masters.", "Run 'moor doctor' to diagnose the problem.");
        // A removed master exits, so the one that receives the requests goes last.
        var targets = named.stream()
                .sorted(Comparator.comparing(client.address().authority()::equals))
                .toList();
        var members = LIST.read(masters).masters().stream()
                .map(MembershipApi.Master::address)
                .toList();
        if (action == Action.remove && !members.containsAll(targets)) {
            throw FailedException.refused(
                    "Cannot remove %s.".formatted(String.join(", ", targets)),
                    "The masters are %s.".formatted(String.join(", ", members)),
                    "Use addresses from that list.");
        }
        for (var target : targets) {
            masters = change(client, target);
            MasterSearch.rememberMembers(client, invocation());
        }
        print(masters);
        return ExitCode.OK;
    }

    /** Changes are idempotent, and the master responds with 503 until one is complete. */
    private Answer change(MasterClient client, String address) throws InterruptedException {
        var failure = "Cannot %s master %s.".formatted(action, address);
        ApiRequest<?, ?> request = action == Action.add
                ? ApiRequest.of(MembershipApi.ADD_MASTER, address).with(new Empty())
                : ApiRequest.of(MembershipApi.REMOVE_MASTER, address);
        long start = System.nanoTime();
        boolean confirmed = false;
        while (true) {
            var response = client.send(request);
            var losses = LossConfirmation.losses(response);
            if (!confirmed && !losses.isEmpty()) {
                new LossConfirmation(this, failure).confirm(losses);
                for (var loss : losses) {
                    request = request.query("lose", loss.name());
                }
                confirmed = true;
                start = System.nanoTime();
            } else if (!response.unavailable() || System.nanoTime() - start > CHANGE_TIMEOUT.toNanos()) {
                response.orFail(failure, "Fix the error above and retry.");
                say("%s master %s.".formatted(action == Action.add ? "Added" : "Removed", address));
                return response;
            }
            Thread.sleep(RETRY_INTERVAL);
        }
    }

    private void print(Answer response) {
        answer(response.json());
        var list = LIST.read(response);
        var masters = list.masters();
        var table = new Table("MASTER", "STATE", "TERM", "LAG");
        for (var master : masters) {
            var term = master.state().equals("SILENT") ? "-" : String.valueOf(list.term());
            table.row(
                    master.address(),
                    state(master),
                    term,
                    master.lag().map(String::valueOf).orElse("-"));
        }
        say((Object) table);
        if (action != Action.list && masters.size() % 2 == 0) {
            warn("%d masters tolerate no more failures than %d. Add or remove one more."
                    .formatted(masters.size(), masters.size() - 1));
        }
    }

    private static String state(MembershipApi.Master master) {
        return switch (master.state()) {
            case "LEADS" -> "leader";
            case "STANDS_BY" -> "standby";
            default ->
                master.silentMillis()
                        .map(millis -> "no response for " + Words.duration(Duration.ofMillis(millis)))
                        .orElse("no response");
        };
    }
}
