package io.moorage.server.master;

import io.moorage.api.FaultDomain;
import io.moorage.api.MinAllocatable;
import io.moorage.api.mesh.MeshRange;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.command.FlagUnits;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.Sorters;
import io.moorage.engine.Sorters.Sorter;
import io.moorage.master.MasterConfig;
import io.moorage.master.agents.AgentLinkConfig;
import io.moorage.master.plugins.allocator.ChosenAllocator;
import io.moorage.master.server.HttpConfig;
import io.moorage.master.server.HttpConfig.Shown;
import io.moorage.master.settings.Setting;
import io.moorage.master.usage.report.Prices;
import io.moorage.server.options.HostVerb;
import io.moorage.server.process.BundledPlugins;
import io.moorage.server.settings.SettingOptions;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What can be said of a master, alone or as a part of up. */
public final class MasterOptions {
    private static final Duration SECURE_AGENT_AGE = Duration.ofDays(3_650);

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            description = "master listen address (default: ${DEFAULT-VALUE}); port 0 picks a free port")
    private String http = "127.0.0.1:5050";

    @Option(
            names = "--http-names",
            paramLabel = "NAME",
            split = ",",
            description = "hostnames that the master accepts in requests, in addition to its address (default: "
                    + "localhost, or any name when listening on a non-loopback address)")
    private Set<String> names = Set.of();

    @Option(
            names = "--offer-timeout",
            paramLabel = "TIME",
            converter = FlagUnits.Seconds.class,
            description = "time before an unanswered offer is rescinded (default: ${DEFAULT-VALUE}s)")
    private int offerTimeout = 60;

    @Option(
            names = "--offers-max",
            paramLabel = "N",
            description = "maximum outstanding offers per framework (default: no limit)")
    private int offersMax = AllocationConfig.OFFERS_UNBOUNDED;

    @Option(
            names = "--min-allocatable-resources",
            paramLabel = "TEXT",
            description = "minimum resources for an offer; separate alternatives with '|' (default: ${DEFAULT-VALUE})")
    private String minAllocatable = "cpus:0.01|mem:32";

    @Option(
            names = "--fair-sharing-excluded-resource-names",
            paramLabel = "NAME",
            split = ",",
            description = "resources excluded from fair sharing, such as gpus")
    private Set<String> excluded = Set.of();

    @Option(
            names = "--role-sorter",
            paramLabel = "drf|random",
            description =
                    "order in which roles receive offers: lowest share first, or weighted random (default: ${DEFAULT-VALUE})")
    private Order roleSorter = Order.drf;

    @Option(
            names = "--framework-sorter",
            paramLabel = "drf|random",
            description = "order in which the frameworks of a role receive offers (default: ${DEFAULT-VALUE})")
    private Order frameworkSorter = Order.drf;

    @Option(
            names = "--filter-gpu-resources",
            paramLabel = "true|false",
            arity = "1",
            description =
                    "offer agents with GPUs only to frameworks with the GPU_RESOURCES capability (default: ${DEFAULT-VALUE})")
    private boolean filterGpuResources = true;

    @Option(
            names = "--preempt-after",
            paramLabel = "TIME",
            converter = FlagUnits.Seconds.class,
            description = "how long a role can stay below its guarantee before lower-priority tasks are preempted "
                    + "(default: never preempt)")
    private Optional<Integer> preemptAfter = Optional.empty();

    @Option(
            names = "--fair-share-after",
            paramLabel = "TIME",
            converter = FlagUnits.Seconds.class,
            description =
                    "how long a role's work can wait below its fair share before preemptible tasks of roles above theirs are killed (default: never)")
    private Optional<Integer> fairShareAfter = Optional.empty();

    @Option(
            names = "--decisions-kept",
            paramLabel = "COUNT",
            description =
                    "offer outcomes to keep per framework for 'moor explain' (default: ${DEFAULT-VALUE}, at most 1000)")
    private int decisionsKept = EngineConfig.DECISIONS_KEPT;

    @Option(
            names = "--allocator",
            paramLabel = "NAME[@sha256:DIGITS]",
            description = "allocator: drf, bin-packing, or the ID and expected SHA-256 of an allocator zip in "
                    + "DATA/plugins (default: ${DEFAULT-VALUE})")
    private String allocator = "drf";

    @Option(
            names = "--prices",
            paramLabel = "PRICES",
            description = "hourly prices for usage reports, such as cpus=0.04,mem=0.005,currency=USD (default: none)")
    private Optional<String> prices = Optional.empty();

    @Option(
            names = "--mesh-range",
            paramLabel = "CIDR",
            description = "give agents that have --mesh an address in this network, such as " + MeshRange.DEFAULT
                    + "; the same on all masters, and used by no site (default: no mesh)")
    private Optional<String> meshRange = Optional.empty();

    @Mixin
    private SettingOptions settings = new SettingOptions();

    @Mixin
    private IdentityOptions identity = new IdentityOptions();

    @Mixin
    private TlsOptions tls = new TlsOptions();

    @Option(
            names = "--grid-port",
            paramLabel = "PORT",
            description =
                    "loopback port of the grid; if it is taken, the next free one is used (default: ${DEFAULT-VALUE})")
    private int gridPort = MasterConfig.GRID_PORT;

    /** As Mesos' flags name them. */
    private enum Order {
        drf(Sorter.DRF),
        random(Sorter.RANDOM);

        private final Sorter sorter;

        Order(Sorter sorter) {
            this.sorter = sorter;
        }
    }

    void checkWithoutFiles() {
        settings.checkWithoutFiles();
        var unused = meshRange();
    }

    public MasterFlags flags(HostVerb verb, Path data, Optional<FaultDomain> domain) {
        var pluginSettings = verb.pluginSettings();
        var address = MasterAddress.parse(http, "--http");
        var asking = identity.config();
        var values = settings.values(asking.secret().isPresent());
        identity.checkGroups(values.containsKey(Setting.OIDC_ISSUER.name()));
        if (meshRange.isPresent() && asking.secret().isEmpty()) {
            throw FailedException.usage(
                    "Cannot use --mesh-range without --cluster-secret.",
                    "Anyone could then join the mesh.",
                    "Create a secret with 'moor cluster init'.");
        }
        if (gridPort < 1 || gridPort > 65_535) {
            throw FailedException.usage(
                    "Invalid value for --grid-port: %d.".formatted(gridPort),
                    "Expected a port from 1 to 65535.",
                    "Example: --grid-port " + MasterConfig.GRID_PORT);
        }
        try {
            var listening = new HttpConfig(
                    address.host(),
                    address.port(),
                    verb.insecureListen(),
                    names,
                    Shown.NOTHING,
                    tls.config(asking.secret().isPresent()));
            var plugins =
                    new MasterConfig.Plugins(BundledPlugins.directories(verb.invocation()), Map.of(), pluginSettings);
            var config = MasterConfig.in(data)
                    .listeningOn(listening)
                    .withGridPort(gridPort)
                    .withPlugins(plugins)
                    .sharing(GivenFlags.shared(verb))
                    .withSettings(values)
                    .withLimits(limits(domain, asking.secret().isPresent()))
                    .withAllocator(Optional.of(allocator)
                            .filter(name -> !name.equals("drf"))
                            .map(ChosenAllocator::parse))
                    .asking(asking);
            return new MasterFlags(config, prices.map(Prices::parse));
        } catch (IllegalArgumentException malformed) {
            throw FailedException.usage(
                    "Invalid value for --http, --http-names, --allocator, --offers-max, "
                            + "--prices or --min-allocatable-resources.",
                    String.valueOf(malformed.getMessage()),
                    "Fix the error above and retry.");
        }
    }

    private MasterConfig.Limits limits(Optional<FaultDomain> domain, boolean secure) {
        var defaults = MasterConfig.Limits.DEFAULT;
        // A removed agent can return only with an empty data directory, which needs an operator.
        var agentAge = secure ? SECURE_AGENT_AGE : EngineConfig.UNREACHABLE_AGENT_AGE;
        return new MasterConfig.Limits(
                new EngineConfig(
                        defaults.engine().agentReregisterTimeout(),
                        defaults.engine().agentAwayMax(),
                        agentAge,
                        HostVerb.seconds("--offer-timeout", offerTimeout),
                        new AllocationConfig(
                                filterGpuResources,
                                domain,
                                offersMax,
                                MinAllocatable.parse(minAllocatable),
                                excluded,
                                new Sorters(roleSorter.sorter, frameworkSorter.sorter, new SecureRandom().nextLong())),
                        Math.clamp(decisionsKept, 0, 1_000),
                        preemptAfter.map(said -> HostVerb.seconds("--preempt-after", said)),
                        LaunchPolicy.NONE,
                        fairShareAfter.map(seconds -> HostVerb.seconds("--fair-share-after", seconds))),
                new AgentLinkConfig(
                        defaults.agentLinks().pingInterval(),
                        defaults.agentLinks().pingsMissedMax(),
                        defaults.agentLinks().fileTimeout(),
                        meshRange()),
                defaults.callbackTimeout(),
                defaults.answerTimeout(),
                defaults.commitTimeout(),
                defaults.eventTurnsMax(),
                defaults.eventChangesMax(),
                defaults.ring());
    }

    private Optional<MeshRange> meshRange() {
        try {
            return meshRange.map(MeshRange::parse);
        } catch (IllegalArgumentException malformed) {
            throw FailedException.usage(
                    "Invalid value for --mesh-range: '%s'.".formatted(meshRange.orElseThrow()),
                    String.valueOf(malformed.getMessage()),
                    "Choose a network that no site uses.");
        }
    }
}
