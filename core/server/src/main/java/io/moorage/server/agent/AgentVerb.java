package io.moorage.server.agent;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.FlagUnits;
import io.moorage.server.mesos.MesosArguments;
import io.moorage.server.options.DomainOption;
import io.moorage.server.options.HostAddress;
import io.moorage.server.options.HostVerb;
import io.moorage.server.options.LogOption;
import io.moorage.server.options.MesosVersionOption;
import io.moorage.server.options.ZooKeeperTimeoutOption;
import io.moorage.server.process.Signals;
import io.moorage.server.process.StartCache;
import io.moorage.server.process.Stopping;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "agent",
        description = "Run an agent in the foreground; SIGTERM or Ctrl-C stops it and leaves its tasks running.",
        footer = {
            "",
            "moor agent join TOKEN    on a new host, obtain a cluster certificate and start the agent. After that,",
            "                         'moor agent' is enough. Get a token with 'moor cluster token'.",
            "",
            "Also accepts mesos-agent flags; see docs/reference/generated/mesos-flags.md."
        })
public final class AgentVerb extends HostVerb {
    enum Action {
        join
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "join",
            description = "join a cluster with a token, then start the agent")
    private Optional<Action> action = Optional.empty();

    @Parameters(index = "1", arity = "0..1", paramLabel = "TOKEN", description = "join token from 'moor cluster token'")
    private Optional<String> token = Optional.empty();

    @Option(
            names = "--no-start",
            description = "for join: exit after joining, so that a service manager can start the agent")
    private boolean noStart;

    @Option(
            names = {"-m", "--master"},
            paramLabel = "HOST:PORT[,HOST:PORT...]",
            description = "master addresses, or zk://HOST:PORT,.../PATH (default: those saved when the agent joined)")
    private Optional<String> masters = Optional.empty();

    @Option(
            names = "--cluster-secret",
            paramLabel = "FILE",
            description = "cluster secret file; an agent that has the secret needs no join token")
    private Optional<Path> clusterSecret = Optional.empty();

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            description = "listen address (default: ${DEFAULT-VALUE}); port 0 picks a free port")
    private String http = "127.0.0.1:5051";

    @Option(
            names = {"--authenticate", "--authenticate-http-readonly"},
            negatable = true,
            arity = "0..1",
            fallbackValue = "true",
            description = "require authentication on the agent's port, checked by the masters (default: on if the "
                    + "agent has a certificate)")
    private boolean authenticate;

    @Option(
            names = "--authenticate-http-readwrite",
            negatable = true,
            arity = "0..1",
            fallbackValue = "true",
            description = "same as --authenticate, for Mesos compatibility")
    private boolean authenticateReadwrite;

    @Option(
            names = "--master-silence",
            paramLabel = "TIME",
            converter = FlagUnits.Seconds.class,
            description = "time without a message from the master before reconnecting (default: ${DEFAULT-VALUE}s)")
    private int masterSilence = 75;

    @Mixin
    private ZooKeeperTimeoutOption zooKeeperTimeout = new ZooKeeperTimeoutOption();

    @Mixin
    private LogOption log = new LogOption();

    @Mixin
    private MesosVersionOption version = new MesosVersionOption();

    @Mixin
    private AgentOptions options = new AgentOptions();

    @Mixin
    private MeshOption mesh = new MeshOption();

    @Mixin
    private DomainOption domain = new DomainOption();

    public AgentVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    public String[] prepare(CommandLine command, String... args) {
        return super.prepare(command, MesosArguments.translate(invocation(), args));
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        applyLogFormat();
        if (noStart && action.isEmpty()) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor agent'.",
                    "--no-start applies only to 'join'.",
                    "moor agent join TOKEN --no-start");
        }
        var dialled = masters();
        var meshAddress = mesh.address(data(), dialled, clusterSecret, invocation());
        if (noStart) {
            answer(Json.object().put("data", data().toString()));
            say("Joined the cluster; the agent's certificate is in '%s'.".formatted(data()));
            return ExitCode.OK;
        }
        options.defaultIpTo(() -> DefaultIp.choose(data(), dialled.servers(), HostAddress::towards));
        var membership = meshAddress.map(address -> new MeshMembership(
                address, options.ip().orElse("127.0.0.1"), MeshOption.ips(dialled.listed()), data()));
        meshAddress.map(MeshAddress::ip).ifPresent(options::publishAt);
        var agent = RunningAgent.start(
                invocation(),
                options.flags(
                        address(http),
                        insecureListen(),
                        domain.domain(),
                        clusterSecret,
                        authenticate || authenticateReadwrite,
                        pluginSettings()),
                data(),
                dialled,
                seconds("--master-silence", masterSilence),
                membership,
                log.open(data(), "agent"));
        Signals.handle("USR1", agent.agent()::unregister);
        answerLine(Json.object().put("port", agent.port()).put("data", data().toString()));
        say("Agent listening on port %d, connecting to %s; data in '%s'.".formatted(agent.port(), dialled, data()));
        StartCache.makeUnlessUsed(invocation());
        Stopping.onSignal(agent, agent.ended(), invocation(), agent::farewell);
        return ExitCode.OK;
    }

    private AgentMasters masters() throws InterruptedException {
        var certificate = new AgentCertificate(data());
        var joined = action.isPresent()
                ? certificate.join(
                        invocation(),
                        token.orElseThrow(() -> FailedException.usage(
                                "Invalid arguments for 'moor agent join'.",
                                "A join token is required. Run 'moor cluster token' on a master host to get one.",
                                "moor agent join TOKEN")),
                        Stream.concat(Stream.of(address(http).host()), options.ip().stream())
                                .toList())
                : certificate.masters();
        var all = masters.map(text -> AgentMasters.parse(text, zooKeeperTimeout.timeout()))
                .orElseGet(() -> new AgentMasters(joined));
        if (all.isEmpty()) {
            throw FailedException.usage(
                    "No master is configured for this agent.",
                    "--master is not set, and the agent in '%s' has not joined a cluster.".formatted(data()),
                    "Pass --master HOST:PORT, or join a cluster: moor agent join TOKEN");
        }
        return all;
    }
}
