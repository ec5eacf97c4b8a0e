package io.moorage.server.discovery;

import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.LearnedMasters;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.RotatingMasters;
import io.moorage.cli.client.TokenSession;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.FlagSources;
import io.moorage.cli.command.FlagUnits;
import io.moorage.protocol.api.RulesApi;
import io.moorage.server.options.ConfigFile;
import io.moorage.server.options.HostAddress;
import io.moorage.server.options.HostVerb;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** A command that runs a load balancer, which follows the masters. */
abstract class BalancerVerb extends AskingVerb implements FlagSources {
    static final int PORT_MAX = 65_535;

    /** The service framework waits no longer than this. */
    private static final int DRAIN_SECONDS_MAX = 300;

    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    @Option(
            names = "--group",
            paramLabel = "NAME",
            split = ",",
            description = "serve only services with one of these names in 'proxy.groups' (default: all)")
    Set<String> groups = Set.of();

    @Option(
            names = "--drain-timeout",
            paramLabel = "TIME",
            converter = FlagUnits.Seconds.class,
            description =
                    "how long open requests and connections delay the stop of an instance (default: ${DEFAULT-VALUE}s)")
    private int drainTimeout = 60;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "read flags from a properties file, with lines such as http=0.0.0.0:80")
    @SuppressWarnings("UnusedVariable") // ConfigFile reads the flag before picocli does.
    private Optional<Path> config = Optional.empty();

    @Option(
            names = "--credential",
            paramLabel = "FILE",
            description = "renew the token with this credential from 'moor token create NAME --renewing ingress'")
    private Optional<Path> credential = Optional.empty();

    private Optional<TokenSession> session = Optional.empty();
    private Optional<LearnedMasters> learned = Optional.empty();

    @FunctionalInterface
    interface Start<T> {
        T run() throws IOException;
    }

    BalancerVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    public String[] prepare(CommandLine command, String... args) {
        ConfigFile.apply(command, this::warn, args);
        return args;
    }

    @Override
    public String origin(CommandLine.ParameterException invalid) {
        return ConfigFile.origin(invalid);
    }

    Duration drainTimeout() {
        return HostVerb.seconds("--drain-timeout", drainTimeout, DRAIN_SECONDS_MAX);
    }

    synchronized RotatingMasters masters() {
        session = session.or(() -> credential.map(TokenSession::new));
        var masters = new LearnedMasters(allMasters(), invocation());
        learned = Optional.of(masters);
        return session.map(tokens -> RotatingMasters.following(masters, tokens))
                .orElseGet(() -> RotatingMasters.following(masters));
    }

    /** Has this host admitted to the published ports of protected services, which a cluster with TLS has by default. */
    void announceAddress() {
        var known = allMasters().stream().map(MasterClient::address).toList();
        // The firewall knows a task by its role, not by its address.
        if (known.stream().noneMatch(MasterAddress::secure)
                || invocation().variable("MESOS_TASK_ID").isPresent()) {
            return;
        }
        try {
            var masters = masters();
            for (var address : ownAddresses(known)) {
                admit(masters, address);
            }
        } catch (IOException e) {
            warn("Protected services reject this proxy unless the launch policy's 'ingress_addresses' lists it. "
                    + e.getMessage());
        }
    }

    /** If the masters listen on loopback, the agents are on this host too, at any of its addresses. */
    private static List<String> ownAddresses(List<MasterAddress> masters) throws IOException {
        var remote = HostAddress.towards(masters);
        return remote.isPresent()
                ? List.of(remote.get())
                : Stream.concat(Stream.of("127.0.0.1"), HostAddress.candidates().stream())
                        .toList();
    }

    /** Proxies that start together change the same version of the rules, so all but one get a conflict. */
    private static void admit(RotatingMasters masters, String address) throws IOException {
        var request = ApiRequest.of(RulesApi.ADMIT_INGRESS).with(new RulesApi.Ingress(address));
        for (int attempt = 1; ; attempt++) {
            try {
                masters.put(request.url(), request.body().orElseThrow());
                return;
            } catch (RotatingMasters.ConflictException e) {
                if (attempt == ServiceProtection.ENTRIES_MAX) {
                    throw e;
                }
            }
        }
    }

    /** Revokes the tokens that were obtained with the credential. */
    synchronized void endSession() {
        try {
            if (session.isPresent() && learned.isPresent()) {
                session.get().end(learned.get());
            }
        } catch (IOException e) {
            warn("Cannot revoke the token, which will expire by itself. " + e.getMessage());
        }
    }

    /** Waits for masters that are starting, slow or electing a leader. */
    <T> T start(String failure, Start<T> start) throws InterruptedException {
        long began = System.nanoTime();
        for (int attempt = 0; ; attempt++) {
            try {
                return start.run();
            } catch (IOException e) {
                boolean temporary = e instanceof RotatingMasters.UnavailableException
                        || (e.getCause() instanceof FailedException failed
                                && (failed.getCause() instanceof SocketTimeoutException
                                        || failed.getCause() instanceof ConnectException));
                if (!temporary || System.nanoTime() - began > START_TIMEOUT.toNanos()) {
                    endSession();
                    throw e.getCause() instanceof FailedException unreachable
                            ? unreachable
                            : FailedException.refused(
                                    failure, String.valueOf(e.getMessage()), "Fix the error above and retry.");
                }
                if (attempt == 0) {
                    warn("%s Retrying for %d s.".formatted(e.getMessage(), START_TIMEOUT.toSeconds()));
                }
                Thread.sleep(RETRY_INTERVAL);
            }
        }
    }
}
