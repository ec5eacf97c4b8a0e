package io.moorage.server.agent;

import io.moorage.agent.daemon.SandboxLimits;
import io.moorage.agent.daemon.SandboxRetention;
import io.moorage.api.FaultDomain;
import io.moorage.api.PluginId;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.command.FlagUnits;
import io.moorage.server.options.ByteSize;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What can be said of an agent, alone or as a part of up. */
public final class AgentOptions {
    @Option(
            names = "--runtime",
            paramLabel = "KIND",
            description =
                    "task runtime: process, docker, or auto to detect what this host supports (default: ${DEFAULT-VALUE})")
    private RuntimeChoice runtime = RuntimeChoice.auto;

    @Option(
            names = "--resources",
            paramLabel = "TEXT",
            description = "override the detected resources, such as 'cpus:4;mem:2048;ports:[31000-32000]'")
    private String resources = "";

    @Option(names = "--attributes", paramLabel = "TEXT", description = "agent attributes, such as 'rack:r1;zone:z'")
    private String attributes = "";

    @Option(
            names = "--text-attribute",
            paramLabel = "NAME=TEXT",
            description = "an attribute whose value is text even if it looks like a number; may be repeated")
    private Map<String, String> textAttributes = new TreeMap<>();

    @Option(
            names = "--ip",
            paramLabel = "IP",
            description =
                    "IP address at which task ports are reachable (default: the one that reaches a remote master, else 127.0.0.1)")
    private Optional<String> ip = Optional.empty();

    @Option(
            names = "--hostname",
            paramLabel = "NAME",
            description = "hostname that the agent reports (default: this host's name)")
    private Optional<String> hostname = Optional.empty();

    @Option(
            names = "--gc-delay",
            paramLabel = "TIME",
            converter = FlagUnits.LongSeconds.class,
            description = "how long to keep sandboxes of finished tasks; shorter as the disk fills (default: one week)")
    private long gcDelay = SandboxRetention.DEFAULT.delay().toSeconds();

    @Option(
            names = "--gc-disk-headroom",
            paramLabel = "PART",
            description = "fraction of the disk that sandbox cleanup keeps free (default: ${DEFAULT-VALUE})")
    private double gcDiskHeadroom = SandboxRetention.DEFAULT.diskHeadroom();

    @Option(
            names = "--disk-watch-interval",
            paramLabel = "TIME",
            converter = FlagUnits.LongSeconds.class,
            description =
                    "interval between checks for expired sandboxes, and between measurements of disk use (default: ${DEFAULT-VALUE}s)")
    private long diskWatchInterval = SandboxRetention.DEFAULT.every().toSeconds();

    @Option(
            names = "--task-log-max",
            paramLabel = "SIZE",
            converter = ByteSize.class,
            description =
                    "keep only the newest SIZE of each task's stdout and stderr, such as 100MiB, while the agent runs; "
                            + "needs sparse files, so 'du' shows the space in use and 'ls -l' all output (default: 100MB)")
    private long taskLogMax = 100L << 20;

    @Option(
            names = "--manage-disk",
            defaultValue = "true",
            negatable = true,
            arity = "0..1",
            fallbackValue = "true",
            description = "as a disk fills, remove unused images that this agent pulled, and caches, before any logs; "
                    + "lowers Docker's log of 160 MiB per container to a hundredth of a small disk, at least 5 MiB "
                    + "(default: ${DEFAULT-VALUE})")
    private boolean manageDisk;

    @Option(
            names = "--enforce-container-disk-quota",
            negatable = true,
            arity = "0..1",
            fallbackValue = "true",
            description =
                    "kill tasks whose sandbox, including logs, exceeds their disk resource; layers and volumes count too, except with --no-manage-disk (default: ${DEFAULT-VALUE})")
    private boolean enforceDiskQuota;

    @Option(
            names = "--container-disk-watch-interval",
            paramLabel = "TIME",
            converter = FlagUnits.LongSeconds.class,
            description = "interval between disk quota checks (default: ${DEFAULT-VALUE}s)")
    private long quotaInterval = SandboxLimits.DEFAULT.quotaInterval().toSeconds();

    @Option(
            names = "--switch-user",
            negatable = true,
            arity = "0..1",
            defaultValue = "true",
            fallbackValue = "true",
            description = "run processes as the user that their task names; requires an agent running as root "
                    + "(default: ${DEFAULT-VALUE})")
    private boolean switchUser;

    @Option(
            names = "--cap-cpus",
            negatable = true,
            arity = "0..1",
            fallbackValue = "true",
            description =
                    "limit tasks to their requested CPUs, even when the host has idle CPUs (default: ${DEFAULT-VALUE})")
    private boolean capCpus;

    @Option(
            names = "--service-names",
            negatable = true,
            arity = "0..1",
            defaultValue = "true",
            fallbackValue = "true",
            description =
                    "let tasks reach services by names such as db.shop.moorage; needs root (default: ${DEFAULT-VALUE})")
    private boolean serviceNames;

    @Option(
            names = "--reclaim",
            negatable = true,
            arity = "0..1",
            defaultValue = "true",
            fallbackValue = "true",
            description = "offer the CPU and memory that tasks request but do not use to revocable tasks "
                    + "(default: ${DEFAULT-VALUE})")
    private boolean reclaim;

    @Option(
            names = "--firewall",
            negatable = true,
            arity = "0..1",
            defaultValue = "true",
            fallbackValue = "true",
            description = "with TLS, protect the ports of tasks; needs root and nftables (default: ${DEFAULT-VALUE})")
    private boolean firewall;

    @Option(
            names = "--pull-stall-timeout",
            paramLabel = "TIME",
            converter = FlagUnits.LongSeconds.class,
            description =
                    "fail an image pull that makes no progress for this long; to pull more than three layers at once, "
                            + "raise Docker's max-concurrent-downloads (default: ${DEFAULT-VALUE}s)")
    private long pullStall = StallTimeouts.DEFAULT.pull().toSeconds();

    @Option(
            names = "--fetcher-stall-timeout",
            paramLabel = "TIME",
            converter = FlagUnits.LongSeconds.class,
            description = "fail a download that receives nothing for this long (default: ${DEFAULT-VALUE}s)")
    private long fetchStall = StallTimeouts.DEFAULT.fetch().toSeconds();

    @Option(
            names = "--task-java-home",
            paramLabel = "DIR",
            converter = JavaHome.class,
            description = "the JAVA_HOME of process tasks (default: the agent's own Java)")
    private Optional<Path> taskJavaHome = Optional.empty();

    @Mixin
    private FetcherOptions fetcher = new FetcherOptions();

    @Mixin
    private ExecutorOptions executors = new ExecutorOptions();

    void defaultIpTo(Supplier<Optional<String>> detected) {
        ip = ip.or(detected);
    }

    void publishAt(String address) {
        ip = Optional.of(address);
    }

    Optional<String> ip() {
        return ip;
    }

    public AgentFlags flags(
            MasterAddress http,
            boolean insecureListen,
            Optional<FaultDomain> domain,
            Optional<Path> clusterSecret,
            boolean authenticate,
            Map<PluginId, Map<String, String>> pluginSettings) {
        return new AgentFlags(
                http,
                insecureListen,
                runtime,
                resources,
                attributes,
                textAttributes,
                ip,
                hostname,
                domain,
                clusterSecret,
                authenticate,
                retention(),
                executors.timeouts(),
                stalls(),
                fetcher.settings(stalls().fetch()),
                taskJavaHome.orElse(Path.of(System.getProperty("java.home"))),
                switchUser,
                capCpus,
                reclaim,
                firewall,
                serviceNames,
                pluginSettings);
    }

    private StallTimeouts stalls() {
        try {
            return new StallTimeouts(Duration.ofSeconds(pullStall), Duration.ofSeconds(fetchStall));
        } catch (IllegalArgumentException e) {
            throw FailedException.usage(
                    "Invalid stall timeout.", String.valueOf(e.getMessage()), "Example: --pull-stall-timeout 600");
        }
    }

    private SandboxRetention retention() {
        try {
            return new SandboxRetention(
                    Duration.ofSeconds(gcDelay),
                    gcDiskHeadroom,
                    Duration.ofSeconds(diskWatchInterval),
                    new SandboxLimits(
                            Optional.of(taskLogMax), enforceDiskQuota, Duration.ofSeconds(quotaInterval), manageDisk));
        } catch (IllegalArgumentException malformed) {
            throw FailedException.usage(
                    "Invalid sandbox cleanup options.",
                    String.valueOf(malformed.getMessage()),
                    "Example: --gc-delay 86400 --gc-disk-headroom 0.2 --disk-watch-interval 60");
        }
    }

    public boolean managesDisk() {
        return manageDisk;
    }
}
