package io.moorage.cli.client;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the master that a verb speaks to: {@code --master}, {@code MOOR_MASTER}, else the last {@code up}. */
public final class MasterSearch {
    private static final String VARIABLE = "MOOR_MASTER";

    private MasterSearch() {}

    public static MasterClient find(Optional<String> option, Surroundings surroundings) {
        if (option.isPresent()) {
            return first(option.get(), "--master", surroundings);
        }
        var variable = surroundings.variable(VARIABLE);
        if (variable.isPresent()) {
            return first(variable.get(), VARIABLE, surroundings);
        }
        return CurrentMaster.read(surroundings)
                .map(current -> ofUp(current, surroundings))
                .orElseThrow(() -> new FailedException(
                        ExitCode.UNREACHABLE,
                        "No master is configured.",
                        "Neither --master nor %s is set, and 'moor up' has not been run here.".formatted(VARIABLE),
                        "Start one with 'moor up', or specify one with --master HOST:PORT."));
    }

    private static MasterClient ofUp(CurrentMaster current, Surroundings surroundings) {
        var addresses = Stream.concat(Stream.of(current.address()), new LocalMasters(current.data()).read().stream())
                .distinct()
                .toList();
        var token = addresses.stream()
                .flatMap(address -> Credential.of(address, surroundings).stream())
                .findFirst();
        return firstAnswering(addresses.stream()
                .map(address ->
                        new MasterClient(address, "~/.moor/current", token).believing(new Authorities(surroundings)))
                .toList());
    }

    /** Of several the first that answers; if none does, the first, so that the message names it. */
    private static MasterClient first(String text, String from, Surroundings surroundings) {
        List<MasterClient> clients = MasterAddress.parseAll(text, from).stream()
                .map(address -> new MasterClient(address, from, Credential.of(address, surroundings))
                        .believing(new Authorities(surroundings)))
                .toList();
        return firstAnswering(clients);
    }

    private static MasterClient firstAnswering(List<MasterClient> clients) {
        if (clients.size() == 1) {
            return clients.getFirst();
        }
        return clients.stream().filter(MasterClient::answers).findFirst().orElse(clients.getFirst());
    }
}
