package io.moorage.cli.client;

import io.moorage.protocol.api.MembershipApi;
import io.moorage.zookeeper.ZooKeeperAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the master that a verb speaks to: {@code --master}, {@code MOOR_MASTER}, else the last {@code connect}, {@code setup} or {@code up}. */
public final class MasterSearch {
    private static final String VARIABLE = "MOOR_MASTER";
    private static final String FILE_VARIABLE = "MOOR_MASTER_FILE";
    /** Short, because a standby forwards the request and the leader may be gone. */
    private static final Duration MEMBERS_TIMEOUT = Duration.ofSeconds(2);

    private MasterSearch() {}

    /** Returns a client of a master that responds. It moves to the next master after a failure. */
    public static MasterClient find(Optional<String> option, Invocation invocation) {
        var clients = all(option, invocation);
        var first = clients.getFirst();
        if (first.cluster().isPresent()) {
            return first.failingOverTo(
                    clients.stream().map(MasterClient::address).toList());
        }
        // If none responds, the error names the first.
        return clients.size() == 1
                ? first
                : firstResponding(clients, new SilentMasters(invocation))
                        .map(found -> found.failingOverToAlike(clients))
                        .orElse(first);
    }

    private static Optional<MasterClient> firstResponding(List<MasterClient> clients, SilentMasters silent) {
        var last = silent.addresses();
        var ordered = new ArrayList<>(clients);
        ordered.sort(
                Comparator.comparing(client -> last.contains(client.address().authority())));
        for (var client : ordered) {
            try {
                client.get("/health");
                silent.record(client.address(), false);
                return Optional.of(client);
            } catch (FailedException unreachable) {
                silent.record(client.address(), SilentMasters.isSilence(unreachable.getCause()));
            }
        }
        return Optional.empty();
    }

    /** Returns a client for each configured master, and for each other known master of a TLS cluster. */
    public static List<MasterClient> all(Optional<String> option, Invocation invocation) {
        var tokenFile = Credential.tokenFile(invocation);
        return configured(option, invocation).stream()
                .map(client -> client.rereading(tokenFile))
                .toList();
    }

    /** Returns whether a variable or a saved connection takes precedence over the last {@code moor up}. */
    public static boolean overridesUp(Invocation invocation) {
        return invocation.variable(VARIABLE).isPresent()
                || invocation.variable(FILE_VARIABLE).isPresent()
                || SavedConnection.read(invocation).isPresent();
    }

    private static List<MasterClient> configured(Optional<String> option, Invocation invocation) {
        if (option.isPresent()) {
            return listed(option.get(), "--master", invocation);
        }
        var variable = invocation.variable(VARIABLE);
        if (variable.isPresent()) {
            return listed(variable.get(), VARIABLE, invocation);
        }
        var file = invocation.variable(FILE_VARIABLE);
        if (file.isPresent()) {
            return listed(UserFile.read(file.get(), String::strip), FILE_VARIABLE, invocation);
        }
        var saved = SavedConnection.read(invocation);
        if (saved.isPresent()) {
            return listed(saved.get().masters(), "~/.moor/connection", invocation);
        }
        return CurrentMaster.read(invocation)
                .map(current -> ofUp(current, invocation))
                .orElseThrow(() -> new FailedException(
                        ExitCode.UNREACHABLE,
                        "No master is configured.",
                        "Neither --master nor %s is set, and 'moor up' has not been run here.".formatted(VARIABLE),
                        "Start one with 'moor up', or specify one with --master HOST:PORT."));
    }

    /** Asks a master of a TLS cluster for the members and saves them for later commands. */
    public static void rememberMembers(MasterClient master, Invocation invocation) {
        master.cluster()
                .ifPresent(
                        cluster -> new KnownClusters(invocation).remember(cluster, master.address(), members(master)));
    }

    /** Returns the addresses of the cluster's masters, or none if the master cannot report them now. */
    static List<String> members(MasterClient master) {
        try {
            return master
                    .send("GET", MembershipApi.LIST_MASTERS.url(), MEMBERS_TIMEOUT)
                    .json()
                    .path("masters")
                    .findValuesAsText("address")
                    .stream()
                    .filter(MasterAddress::isAuthority)
                    .toList();
        } catch (FailedException unreachable) {
            return List.of();
        }
    }

    private static List<MasterClient> ofUp(CurrentMaster current, Invocation invocation) {
        var addresses = Stream.concat(Stream.of(current.address()), new LocalMasters(current.data()).read().stream())
                .distinct()
                .toList();
        var login = ClusterLogin.find(
                addresses.stream().filter(MasterAddress::secure).toList(), invocation);
        if (login.isPresent()) {
            return login.get().clients("~/.moor/current", invocation);
        }
        var token = addresses.stream()
                .flatMap(address -> Credential.of(address, invocation).stream())
                .findFirst();
        return addresses.stream()
                .map(address ->
                        new MasterClient(address, "~/.moor/current", token).believing(new Authorities(invocation)))
                .toList();
    }

    private static List<MasterClient> listed(String text, String from, Invocation invocation) {
        if (ZooKeeperAddress.matches(text)) {
            ClientArchive.reject("use the zk:// address in " + from, "List the masters as HOST:PORT,HOST:PORT.");
            return ZooKeeperLookup.clients(text, from, invocation);
        }
        MasterAddress.rejectZooKeeper(text, from);
        var direct = new ArrayList<MasterClient>();
        var mayUseTls = new ArrayList<MasterAddress>();
        for (var one : text.split(",", -1)) {
            var address = MasterAddress.parse(one, from);
            boolean bare = !one.contains("://");
            var client = new MasterClient(address, from, Credential.of(address, invocation))
                    .believing(new Authorities(invocation));
            direct.add(bare ? client.withoutScheme() : client);
            if (address.secure()
                    || (bare && (!address.isLocal() || new KnownClusters(invocation).hasLocalTlsCluster()))) {
                mayUseTls.add(address);
            }
        }
        return ClusterLogin.find(mayUseTls, invocation)
                .map(login -> login.clients(from, invocation))
                .orElse(direct);
    }
}
