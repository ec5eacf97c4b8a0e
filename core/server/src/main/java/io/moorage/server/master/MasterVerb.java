package io.moorage.server.master;

import io.moorage.api.Role;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.ZooKeeperLookup;
import io.moorage.engine.state.DecidedRole;
import io.moorage.master.MasterConfig;
import io.moorage.master.ZooKeeperConfig;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.server.HttpConfig.Shown;
import io.moorage.server.discovery.DnsOption;
import io.moorage.server.mesos.MesosArguments;
import io.moorage.server.options.DomainOption;
import io.moorage.server.options.HostVerb;
import io.moorage.server.options.LogOption;
import io.moorage.server.options.MesosVersionOption;
import io.moorage.server.options.ZooKeeperTimeoutOption;
import io.moorage.server.process.StartCache;
import io.moorage.server.process.Stopping;
import io.moorage.server.tokens.OwnerToken;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "master",
        description = "Run a master in the foreground; SIGTERM or Ctrl-C stops it cleanly.",
        footer = {"", "Also accepts mesos-master flags; see docs/reference/generated/mesos-flags.md."})
public final class MasterVerb extends HostVerb {
    @Mixin
    private MasterOptions options = new MasterOptions();

    @Mixin
    private DomainOption domain = new DomainOption();

    @Mixin
    private DnsOption dns = new DnsOption();

    @Mixin
    private LogOption log = new LogOption();

    @Mixin
    private MesosVersionOption version = new MesosVersionOption();

    @Option(
            names = "--hostname",
            paramLabel = "NAME",
            description = "hostname advertised to Mesos frameworks and tools (default: the master's address)")
    private Optional<String> hostname = Optional.empty();

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "cluster name, reported in the Mesos /state endpoint")
    private Optional<String> cluster = Optional.empty();

    @Option(
            names = "--masters",
            paramLabel = "HOST:PORT",
            description =
                    "HTTP addresses of the 3, 5 or 7 initial masters, including this one; use the same list on each (default: a single master)")
    private Optional<String> masters = Optional.empty();

    @Option(
            names = "--join",
            paramLabel = "HOST:PORT",
            description = "masters of a running cluster; this master waits until 'moor masters add' adds it")
    private Optional<String> join = Optional.empty();

    @Option(
            names = "--add-self",
            description = "with --join and --cluster-secret: become a member without 'moor masters add'")
    private boolean addSelf;

    @Option(
            names = "--zk",
            paramLabel = "zk://HOST:PORT,.../PATH",
            description =
                    "publish the leader in ZooKeeper, for clients with zk:// addresses; use the same value on each master")
    private Optional<String> zooKeeper = Optional.empty();

    @Mixin
    private ZooKeeperTimeoutOption zooKeeperTimeout = new ZooKeeperTimeoutOption();

    @Option(names = "--quorum", paramLabel = "N", description = "quorum size; must equal a majority of the masters")
    private Optional<Integer> quorum = Optional.empty();

    @Option(
            names = "--weights",
            paramLabel = "ROLE=WEIGHT",
            split = ",",
            description = "initial role weights, used until weights are set at runtime")
    private Map<String, Double> weights = Map.of();

    public MasterVerb(Invocation invocation) {
        super(invocation);
    }

    /** Fails for invalid flags of the settings and the store. It reads no file, because {@code moor setup} may have yet to write it. */
    public void checkWithoutFiles() {
        options.checkWithoutFiles();
    }

    private Map<Role, Double> firstWeights() {
        var first = new LinkedHashMap<Role, Double>();
        try {
            weights.forEach((role, weight) -> first.put(new Role(role), weight));
        } catch (IllegalArgumentException malformed) {
            throw refusedWeights(String.valueOf(malformed.getMessage()));
        }
        first.forEach((role, weight) -> DecidedRole.wrongWeight(role, weight).ifPresent(wrong -> {
            throw refusedWeights(wrong);
        }));
        return first;
    }

    private List<MasterAddress> places() {
        if (join.isPresent() && (masters.isPresent() || quorum.isPresent())) {
            throw FailedException.usage(
                    "Cannot combine --join with --masters or --quorum.",
                    "A joining master gets the member list from the cluster.",
                    "Use --masters only for a new cluster.");
        }
        if (join.isPresent()) {
            return addresses(join.get(), "--join");
        }
        var places = masters.map(text -> addresses(text, "--masters")).orElse(List.of());
        int majority = places.size() / 2 + 1;
        if (quorum.isPresent() && quorum.get() != majority) {
            throw FailedException.usage(
                    "Invalid value for --quorum: %d.".formatted(quorum.get()),
                    places.isEmpty()
                            ? "There is only one master because --masters lists no others."
                            : "A majority of %d masters is %d.".formatted(places.size(), majority),
                    "Pass the full list to every master: --masters HOST:PORT,HOST:PORT,HOST:PORT. --quorum is optional.");
        }
        return places;
    }

    private static List<MasterAddress> addresses(String text, String flag) {
        return io.moorage.cli.client.MasterAddress.parseAll(text, flag).stream()
                .map(address -> new MasterAddress(address.host(), address.port()))
                .toList();
    }

    private MasterConfig placed(MasterConfig config, List<MasterAddress> places) throws IOException {
        var named = config.listeningOn(config.http().shownAs(new Shown(hostname, cluster)))
                .publishingIn(zooKeeper.map(
                        text -> new ZooKeeperConfig(ZooKeeperLookup.parse(text, "--zk"), zooKeeperTimeout.timeout())));
        if (join.isPresent()) {
            return named.joining(places);
        }
        return places.isEmpty() ? named : named.among(places);
    }

    private static FailedException refusedWeights(String why) {
        return FailedException.usage("Invalid value for --weights.", why, "Example: web=2,batch=0.5");
    }

    @Override
    public String[] prepare(CommandLine command, String... args) {
        return super.prepare(command, MesosArguments.translate(invocation(), args));
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        applyLogFormat();
        var first = firstWeights();
        var places = places();
        var flags = options.flags(this, data(), domain.domain());
        var names = dns.listen(this);
        var running =
                RunningMaster.start(invocation(), flags, config -> placed(config, places), log.open(data(), "master"));
        var master = running.master();
        var address = running.address();
        master.weighFirst(first);
        names.ifPresent(server -> server.follow(OwnerToken.access(
                List.of(address),
                flags.identity(),
                () -> master.authentication().isRequiredAnywhere(),
                data(),
                invocation())));
        answerLine(Json.object().put("url", address.url()).put("data", data().toString()));
        var peers = master.peers();
        int count = peers.members().size();
        say("Master listening on %s%s; data in '%s'."
                .formatted(address.url(), count == 1 ? "" : " as one of %d".formatted(count), data()));
        var secret = flags.identity().secret();
        boolean adding = addSelf
                && join.isPresent()
                && secret.isPresent()
                && new SelfAddition(
                                peers,
                                places.stream().map(MasterAddress::toString).toList(),
                                secret.get(),
                                data(),
                                invocation())
                        .start();
        if (!peers.isMember() && !adding) {
            say("Waiting to be added to the cluster. Run: moor masters add %s".formatted(peers.self()));
        }
        StartCache.makeUnlessUsed(invocation());
        Stopping.onSignal(master, master.ended(), invocation(), () -> "The master has stopped.");
        return ExitCode.OK;
    }
}
