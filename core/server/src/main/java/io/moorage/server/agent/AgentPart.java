package io.moorage.server.agent;

import io.moorage.agent.daemon.Agent;
import io.moorage.agent.daemon.AgentSettings;
import io.moorage.agent.daemon.Host;
import io.moorage.agent.daemon.disk.DiskSpace;
import io.moorage.agent.daemon.http.HostView;
import io.moorage.agent.daemon.plugins.AgentPlugins;
import io.moorage.agent.daemon.reclaim.ReclaimHost;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.build.ImageBuilds;
import io.moorage.agent.runtime.build.LayerCaches;
import io.moorage.agent.runtime.discovery.AddressBook;
import io.moorage.agent.runtime.extension.AgentExtensions;
import io.moorage.agent.runtime.extension.PluginIsolation;
import io.moorage.agent.runtime.extension.ReclaimExtensions;
import io.moorage.agent.runtime.fetch.FetchStep;
import io.moorage.agent.runtime.fetch.Fetcher;
import io.moorage.agent.runtime.files.FileUpdates;
import io.moorage.agent.runtime.forwarder.TaskSockets;
import io.moorage.agent.runtime.health.SandboxCommands;
import io.moorage.agent.runtime.isolation.CgroupIsolator;
import io.moorage.agent.runtime.isolation.PortsIsolator;
import io.moorage.agent.runtime.launch.CpuCapStep;
import io.moorage.agent.runtime.launch.GangStep;
import io.moorage.agent.runtime.launch.LaunchPipeline;
import io.moorage.agent.runtime.launch.UnstartedContainers;
import io.moorage.agent.runtime.model.TaskModels;
import io.moorage.agent.runtime.plugged.PluginRuntimes;
import io.moorage.agent.runtime.process.PrivateViews;
import io.moorage.agent.runtime.process.ProcessConfig;
import io.moorage.agent.runtime.process.ProcessContainerizer;
import io.moorage.agent.runtime.python.InstallContainer;
import io.moorage.agent.runtime.secret.TaskSecrets;
import io.moorage.api.ContainerId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.isolation.PortFilter;
import io.moorage.api.tenancy.HostGrants;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.command.HostVersion;
import io.moorage.codec.ResourceText;
import io.moorage.endpoints.ProcessLog;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.PluginZip;
import io.moorage.link.LaunchTerms;
import io.moorage.link.Withdrawal;
import io.moorage.server.process.BundledPlugins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An agent in this process, with the runtimes that it was asked to have. */
public final class AgentPart {
    private static final Logger LOG = LoggerFactory.getLogger(AgentPart.class);
    private static final String LOOPBACK = "127.0.0.1";
    private static final String TASK_PATH = System.getenv().getOrDefault("PATH", "/usr/local/bin:/usr/bin:/bin");

    private final AgentFlags flags;
    private final Path data;
    private final HostUsers users;
    private final Fetcher fetcher;
    private final AddressBook addresses = new AddressBook();
    private final ServiceAccess access = new ServiceAccess(addresses);
    private final FileUpdates fileUpdates = new FileUpdates(addresses);
    private final TaskSecrets secrets;
    private final HostRuntimes host;
    private final Optional<PrivateViews> views;
    private final LayerCaches layers;
    private final ImageBuilds builds;
    private final TaskModels models;
    private final VolumeStep volumes = new VolumeStep();
    private final LaunchPipeline pipeline;
    private boolean meshed;
    private final CompletableFuture<Function<ContainerId, Optional<Role>>> roles = new CompletableFuture<>();
    private final CompletableFuture<Function<ContainerId, Optional<LaunchTerms>>> terms = new CompletableFuture<>();

    /**
     * Creates the runtimes, which needs no master.
     *
     * @param keeperAhead whether to start the keeper now instead of at the first launch
     */
    public AgentPart(AgentFlags flags, Path data, boolean keeperAhead) {
        this.flags = flags;
        this.data = data;
        users = flags.switchUser() ? HostUsers.named() : HostUsers.agentAlone();
        fetcher = new Fetcher(flags.fetcher().apply(data), System.getenv());
        var ip = flags.ip().orElse(LOOPBACK);
        var extensions = new AgentExtensions(data, ip);
        extensions.filterPortsBy(access);
        var plugins = new PluginIsolation(extensions, users);
        secrets = new TaskSecrets(data, users, fileUpdates);
        flags.domain().ifPresent(domain -> addresses.locate(domain.region()));
        var names = new NamesPart(flags.serviceNames(), data, addresses);
        var cgroups = flags.runtime() == RuntimeChoice.docker
                ? Optional.<CgroupIsolator>empty()
                : Optional.of(CgroupIsolator.detect(isolation(data), data.resolve("keeper")));
        // The cgroup goes last: what the others put before the command then runs inside it too.
        var processes = cgroups.map(cgroup -> new ProcessContainerizer(
                ProcessConfig.in(data.resolve("keeper")).with(users).with(names.source()),
                List.of(new PortsIsolator(), cgroup),
                secrets.addVariables(plugins.prepared()),
                secrets::variables));
        if (keeperAhead) {
            processes.ifPresent(ProcessContainerizer::startKeeperAhead);
        }
        fetcher.findGrantsWith(this::grantsOf);
        access.findGrantsWith(this::grantsOf);
        var docker = DockerPart.runtime(flags, data, ip, plugins.prepared(), secrets, names.source(), runtime -> {
            runtime.imageAccess().findRolesWith(id -> roles.join().apply(id));
            runtime.imageAccess().findGrantsWith(this::grantsOf);
            runtime.storedImages().connect(fetcher.imageDownloads(), fetcher.images());
        });
        views = processes.map(ProcessContainerizer::views);
        var python = PythonPart.in(data.resolve("work").toAbsolutePath().normalize(), TASK_PATH, users);
        var ofPlugins = new PluginRuntimes(
                secrets.addVariables(plugins.prepared()),
                names.source(),
                id -> grantsOf(id).isPresent());
        host = new HostRuntimes(
                cgroups, docker, ofPlugins, extensions, plugins, names, python, ImageBuilds.canRunBuildah(users));
        layers = new LayerCaches(data.resolve("builds"));
        builds = new ImageBuilds(
                new BuildsPart(
                        fetcher, docker, access::enabled, id -> roles.join().apply(id)),
                users,
                layers);
        processes.ifPresent(runtime -> runtime.switchUsersWith(builds::userSwitch));
        models = models(data.resolve("work").toAbsolutePath().normalize());
        pipeline = pipeline(processes, ip);
    }

    /** Waits until the agent has read its journal. */
    private Optional<HostGrants> grantsOf(ContainerId id) {
        return terms.join().apply(id).flatMap(LaunchTerms::grants);
    }

    private TaskModels models(Path work) {
        var hub = Optional.ofNullable(System.getenv("HF_ENDPOINT")).filter(url -> !url.isBlank());
        return new TaskModels(
                work.resolve("models"),
                () -> -DiskSpace.read(work).missingBytes(),
                new TaskModels.Sources(
                        id -> fetcher.transport(id, hub), hub, secrets::resolve, (time, cause) -> Thread.sleep(time)));
    }

    /** Passes the membership to the mesh's plugin. Call it before {@link #start}. */
    void joinMesh(MeshMembership membership) {
        host.extensions().joinMesh(membership);
        meshed = true;
    }

    /** Closes the runtimes of an agent that was not started. */
    public void discard() {
        pipeline.close();
    }

    /** Starts the agent, which then owns the runtimes. */
    public Agent start(
            Invocation invocation,
            String hostname,
            Resources resources,
            AgentMasters masters,
            Duration masterSilence,
            ProcessLog log)
            throws InterruptedException {
        var environment = new TreeMap<String, String>();
        environment.put("PATH", TASK_PATH);
        environment.put("LANG", System.getenv().getOrDefault("LANG", "C.UTF-8"));
        environment.put("JAVA_HOME", flags.taskJavaHome().toString());
        MasterAddress http = flags.http();
        Optional<Path> identity = identity(invocation, flags, data);
        var settings = new AgentSettings(
                data,
                data.resolve("work"),
                masters.listed().stream()
                        .map(master -> new AgentSettings.Address(master.host(), master.port()))
                        .toList(),
                new AgentSettings.Address(http.host(), http.port()),
                flags.insecureListen(),
                hostname,
                flags.ip().orElse(LOOPBACK),
                resources,
                attributes(flags),
                environment,
                HostVersion.text(),
                masterSilence,
                flags.domain(),
                identity,
                flags.authenticate() || identity.isPresent(),
                flags.retention(),
                flags.executors(),
                masters.lookup());
        var extensions = host.extensions();
        var plugins = host.plugins();
        var names = host.names();
        var shipped = flags.reclaim()
                ? shippedPlugin(invocation, ReclaimExtensions.DEFAULT_PLUGIN)
                : Optional.<PluginZip>empty();
        var builtIn = new ArrayList<>(shipped.stream().toList());
        if (flags.firewall() && identity.isPresent() && users.switches() && AgentFirewall.isPossible()) {
            shippedPlugin(invocation, PortFilter.PLUGIN).ifPresent(builtIn::add);
        }
        ReclaimHost reclaim = new HostReclaim(
                new ReclaimSupport(host.cgroups(), host.docker()), extensions.reclaim(), shipped.isPresent());
        try {
            var agent = Agent.start(
                    settings,
                    pipeline,
                    new ProbedHealth(settings, plugins.probes(new SandboxCommands(users, names::hostsFile, views))),
                    new HostView(
                            host::usage,
                            fetcher::metrics,
                            log,
                            host,
                            Optional.of(new AgentPlugins(
                                    data,
                                    flags.pluginSettings(),
                                    builtIn,
                                    new RuntimeExtensions(extensions, host.ofPlugins()))),
                            flags.reclaim() ? Optional.of(reclaim) : Optional.empty(),
                            new RuntimeDisk(
                                    host.docker(),
                                    fetcher.cache(),
                                    host.python().cache(),
                                    layers,
                                    models.cache(),
                                    users,
                                    data.resolve(PrivateViews.VAR_TMP_DIRECTORY),
                                    flags.retention().limits().manageDisk()),
                            volumes::connect,
                            meshed));
            terms.complete(id -> agent.image().termsOf(InstallContainer.taskOf(id)));
            names.connect(agent);
            secrets.connect(agent::resolveSecrets, agent::secretVersions);
            Function<ContainerId, Optional<Role>> roleOf = id -> agent.image().roleOf(InstallContainer.taskOf(id));
            fileUpdates.connect(roleOf, agent::filesChanged);
            fetcher.connect(roleOf);
            models.connect(roleOf);
            roles.complete(roleOf);
            fetcher.inputs().connect(agent::openInput);
            fetcher.bundles().connect(agent.bundles()::copy);
            fetcher.images().connect(data.resolve("image-layers"), agent.bundles()::imageStore);
            agent.forwardPortsWith(new TaskSockets(users, settings.ip())::connect);
            agent.findAddressUseWith(this::addressUse);
            access.connect(terms.join());
            agent.sendProtectionTo(protection -> {
                access.receive(protection);
                fetcher.protectServices(access.enabled());
            });
            addresses.sendNeedsTo(agent::needAddressesOf);
            agent.sendAddressesTo(addresses::update);
            if (users.switches()) {
                AgentFirewall.claimTable(extensions.stateOf(PortFilter.PLUGIN));
            }
            agent.afterRegistration(pipeline::resume);
            return agent;
        } catch (IOException broken) {
            throw FailedException.refused(
                    "Cannot start the agent in '%s'.".formatted(data),
                    String.valueOf(broken.getMessage()),
                    "Fix the error above and retry.");
        }
    }

    private static Optional<PluginZip> shippedPlugin(Invocation invocation, String id) {
        var file = BundledPlugins.directories(invocation).stream()
                .map(directory -> directory.resolve("agent/" + id + ".zip"))
                .filter(Files::isRegularFile)
                .findFirst();
        try {
            return file.isEmpty() ? Optional.empty() : Optional.of(PluginZip.read(file.get()));
        } catch (IOException | PluginRefusedException e) {
            LOG.error("Cannot read '{}': {}", file.orElseThrow(), e.toString());
            return Optional.empty();
        }
    }

    private Predicate<Withdrawal> addressUse() {
        var services = addresses.services().orElse(Map.of());
        var forwarded = host.names().forwarded();
        return withdrawal ->
                Stream.ofNullable(services.get(withdrawal.service())).anyMatch(withdrawal::isListedIn)
                        || withdrawal.addresses().stream()
                                .anyMatch(address -> forwarded.test(address)
                                        || fileUpdates.refresher().uses(withdrawal.service(), address));
    }

    private static Optional<Path> identity(Invocation invocation, AgentFlags flags, Path data) {
        var certificate = new AgentCertificate(data);
        return flags.clusterSecret().isPresent()
                ? certificate.madeFrom(flags.clusterSecret().get(), invocation)
                : certificate.present();
    }

    private LaunchPipeline pipeline(Optional<ProcessContainerizer> processes, String ip) {
        var runtimes = new ArrayList<Containerizer>();
        processes.ifPresent(runtimes::add);
        host.docker().ifPresent(runtimes::add);
        runtimes.add(host.ofPlugins());
        return new LaunchPipeline(
                runtimes,
                List.of(
                        List.of(volumes),
                        List.of(builds.userStep()),
                        List.of(host.python().step(this::grantsOf), new FetchStep(fetcher, users), models.step(users)),
                        List.of(host.plugins().preparationSteps()),
                        List.of(builds.step()),
                        // Secrets follow the downloads, so that they are current when the task starts.
                        List.of(secrets.step()),
                        flags.capCpus() ? List.of(new GangStep(ip), new CpuCapStep()) : List.of(new GangStep(ip)),
                        List.of(host.plugins().step()),
                        host.names().step().stream().toList()),
                UnstartedContainers.in(data.resolve("unstarted")),
                LaunchPipeline.Timing.DEFAULT);
    }

    /** Where the agent of that data keeps what its isolators remember. */
    public static Path isolation(Path data) {
        return data.resolve("isolation").toAbsolutePath();
    }

    public static Resources resources(Path data, String said) {
        try {
            return ResourceText.over(Host.resources(data.resolve("work")), said);
        } catch (IOException broken) {
            throw FailedException.refused(
                    "Cannot detect host resources.",
                    broken.toString(),
                    "Specify them with --resources 'cpus:4;mem:2048'.");
        } catch (IllegalArgumentException malformed) {
            throw FailedException.usage(
                    "Invalid value for --resources: '%s'.".formatted(said),
                    String.valueOf(malformed.getMessage()),
                    "Example: 'cpus:4;mem:2048;ports:[31000-32000]'");
        }
    }

    private static TreeMap<String, Value> attributes(AgentFlags flags) {
        var attributes = attributes(flags.attributes());
        flags.textAttributes().forEach((name, text) -> {
            if (!ResourceText.isName(name) || text.isEmpty()) {
                throw FailedException.usage(
                        "Invalid value for --text-attribute: '%s=%s'.".formatted(name, text),
                        "Expected a name of letters, digits, '_', '.', '-' and '/', and a value.",
                        "Example: --text-attribute rack=12");
            }
            attributes.put(name, new Value.Text(text));
        });
        return attributes;
    }

    private static TreeMap<String, Value> attributes(String said) {
        try {
            return new TreeMap<>(ResourceText.attributes(said));
        } catch (IllegalArgumentException malformed) {
            throw FailedException.usage(
                    "Invalid value for --attributes: '%s'.".formatted(said),
                    String.valueOf(malformed.getMessage()),
                    "Example: 'rack:r1;zone:z'");
        }
    }
}
