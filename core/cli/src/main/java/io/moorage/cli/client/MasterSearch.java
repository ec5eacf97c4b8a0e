package io.moorage.cli.client;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the master that a verb speaks to: {@code --master}, {@code MOOR_MASTER}, else the last {@code up}. */
public final class MasterSearch {
    private static final String VARIABLE = "MOOR_MASTER";

    private MasterSearch() {}

    public static MasterClient find(Optional<String> option, Surroundings surroundings) {
        return firstAnswering(all(option, surroundings));
    }

    /** Returns a client for each configured master. */
    public static List<MasterClient> all(Optional<String> option, Surroundings surroundings) {
        if (option.isPresent()) {
            return listed(option.get(), "--master", surroundings);
        }
        var variable = surroundings.variable(VARIABLE);
        if (variable.isPresent()) {
            return listed(variable.get(), VARIABLE, surroundings);
        }
        return CurrentMaster.read(surroundings)
                .map(current -> ofUp(current, surroundings))
                .orElseThrow(() -> new FailedException(
                        ExitCode.UNREACHABLE,
                        "No master is configured.",
                        "Neither --master nor %s is set, and 'moor up' has not been run here.".formatted(VARIABLE),
                        "Start one with 'moor up', or specify one with --master HOST:PORT."));
    }

    private static List<MasterClient> ofUp(CurrentMaster current, Surroundings surroundings) {
        var addresses = Stream.concat(Stream.of(current.address()), new LocalMasters(current.data()).read().stream())
                .distinct()
                .toList();
        var token = addresses.stream()
                .flatMap(address -> Credential.of(address, surroundings).stream())
                .findFirst();
        return addresses.stream()
                .map(address ->
                        new MasterClient(address, "~/.moor/current", token).believing(new Authorities(surroundings)))
                .toList();
    }

    private static List<MasterClient> listed(String text, String from, Surroundings surroundings) {
        return MasterAddress.parseAll(text, from).stream()
                .map(address -> new MasterClient(address, from, Credential.of(address, surroundings))
                        .believing(new Authorities(surroundings)))
                .toList();
    }

    /** Returns the first that responds, or else the first, so that the error names it. */
    private static MasterClient firstAnswering(List<MasterClient> clients) {
        if (clients.size() == 1) {
            return clients.getFirst();
        }
        return clients.stream().filter(MasterClient::answers).findFirst().orElse(clients.getFirst());
    }
}
