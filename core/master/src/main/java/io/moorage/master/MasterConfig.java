package io.moorage.master;

import io.moorage.api.PluginId;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.engine.EngineConfig;
import io.moorage.grid.RingBounds;
import io.moorage.hosting.SettingChanges;
import io.moorage.master.agents.AgentLinkConfig;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.master.membership.ListenAddress;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.plugins.allocator.ChosenAllocator;
import io.moorage.master.plugins.runtime.PluginHostConfig;
import io.moorage.master.providers.ProviderZips;
import io.moorage.master.server.HttpConfig;
import io.moorage.master.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The settings of one master.
 *
 * @param dataDir all that it keeps; made if absent; never shared by two masters
 * @param http where it listens
 * @param registryPort the first one tried; the next free one is taken, and written to {@code ports.json}
 * @param gridPort as {@code registryPort}, for the grid; 0 means that there is none, and streams resume from memory alone
 * @param needsAgent whether it is ready only once an agent is registered
 * @param plugins what it hosts besides the zips in its data
 * @param allocator the plugin that decides who is offered what, in place of the bundled allocator
 * @param limits times and bounds
 * @param identity who is asked who they are, and what they may
 * @param group the other masters of the cluster and this one; absent if it is alone
 * @param zooKeeper where it publishes itself while it leads
 * @param sharedFlags the flags that backups include
 * @param settings the values of its flags for the cluster's settings, by name
 */
public record MasterConfig(
        Path dataDir,
        HttpConfig http,
        int registryPort,
        int gridPort,
        boolean needsAgent,
        Plugins plugins,
        Optional<ChosenAllocator> allocator,
        Limits limits,
        IdentityConfig identity,
        Optional<MasterGroup> group,
        Optional<ZooKeeperConfig> zooKeeper,
        SharedFlags sharedFlags,
        Map<String, String> settings) {
    public static final int PORT = 5050;
    public static final int REGISTRY_PORT = 5052;
    public static final int GRID_PORT = 5701;
    private static final int PORT_MAX = 65_535;

    /**
     * What it hosts.
     *
     * @param bundled folders of zips that the product brings along
     * @param schedulers hosted from this very process, without a zip
     * @param settings what each plugin gets as its config
     */
    public record Plugins(
            List<Path> bundled,
            Map<PluginId, SchedulerFactory> schedulers,
            Map<PluginId, Map<String, String>> settings) {
        public static final Plugins NONE = new Plugins(List.of(), Map.of(), Map.of());

        public Plugins {
            bundled = List.copyOf(bundled);
            schedulers = Map.copyOf(schedulers);
            settings = Map.copyOf(settings);
        }
    }

    /**
     * Times and bounds.
     *
     * @param engine when agents and offers are given up
     * @param agentLinks how links to agents are kept
     * @param callbackTimeout after which a plugin that does not return is disconnected
     * @param answerTimeout within which a plugin answers a request
     * @param commitTimeout after which a client is told that the fate of its call is unknown
     * @param eventTurnsMax turns that are kept in memory for streams of events; older ones are read from the grid's ring
     * @param eventChangesMax changes that are kept there
     * @param ring bounds of the grid's ring
     */
    public record Limits(
            EngineConfig engine,
            AgentLinkConfig agentLinks,
            Duration callbackTimeout,
            Duration answerTimeout,
            Duration commitTimeout,
            int eventTurnsMax,
            int eventChangesMax,
            RingBounds ring) {
        public static final Limits DEFAULT = new Limits(
                EngineConfig.DEFAULT,
                AgentLinkConfig.DEFAULT,
                PluginHostConfig.CALLBACK_TIMEOUT,
                Duration.ofSeconds(30),
                Duration.ofSeconds(10),
                2_000,
                20_000,
                RingBounds.DEFAULT);

        public Limits {
            for (var timeout : List.of(callbackTimeout, answerTimeout, commitTimeout)) {
                if (timeout.toMillis() < 1 || timeout.compareTo(Duration.ofHours(1)) > 0) {
                    throw new IllegalArgumentException(
                            "Timeouts must be between 1 ms and 1 h; got %s.".formatted(timeout));
                }
            }
            if (eventTurnsMax < 1 || eventChangesMax < 1) {
                throw new IllegalArgumentException(
                        "The event stream buffer must hold at least one turn and one change.");
            }
        }
    }

    public MasterConfig {
        settings = Map.copyOf(settings);
        if (registryPort < 1 || registryPort > PORT_MAX || gridPort < 0 || gridPort > PORT_MAX) {
            throw new IllegalArgumentException(
                    "Ports must be between 1 and %d (0 disables the grid); got %d for the registry and %d for the grid."
                            .formatted(PORT_MAX, registryPort, gridPort));
        }
    }

    /** The defaults, with all data below that folder. */
    public static MasterConfig in(Path dataDir) {
        return new MasterConfig(
                dataDir,
                HttpConfig.on("127.0.0.1", PORT),
                REGISTRY_PORT,
                GRID_PORT,
                false,
                Plugins.NONE,
                Optional.empty(),
                Limits.DEFAULT,
                IdentityConfig.OPEN,
                Optional.empty(),
                Optional.empty(),
                SharedFlags.NONE,
                Map.of());
    }

    public MasterConfig listeningOn(HttpConfig other) {
        return new MasterConfig(
                dataDir,
                other,
                registryPort,
                gridPort,
                needsAgent,
                plugins,
                allocator,
                limits,
                identity,
                group,
                zooKeeper,
                sharedFlags,
                settings);
    }

    public MasterConfig withRegistryPort(int otherPort) {
        return new MasterConfig(
                dataDir,
                http,
                otherPort,
                gridPort,
                needsAgent,
                plugins,
                allocator,
                limits,
                identity,
                group,
                zooKeeper,
                sharedFlags,
                settings);
    }

    public MasterConfig withGridPort(int otherPort) {
        return new MasterConfig(
                dataDir,
                http,
                registryPort,
                otherPort,
                needsAgent,
                plugins,
                allocator,
                limits,
                identity,
                group,
                zooKeeper,
                sharedFlags,
                settings);
    }

    public MasterConfig needingAgent(boolean needed) {
        return new MasterConfig(
                dataDir,
                http,
                registryPort,
                gridPort,
                needed,
                plugins,
                allocator,
                limits,
                identity,
                group,
                zooKeeper,
                sharedFlags,
                settings);
    }

    public MasterConfig sharing(SharedFlags other) {
        return new MasterConfig(
                dataDir,
                http,
                registryPort,
                gridPort,
                needsAgent,
                plugins,
                allocator,
                limits,
                identity,
                group,
                zooKeeper,
                other,
                settings);
    }

    public MasterConfig withSettings(Map<String, String> other) {
        return new MasterConfig(
                dataDir,
                http,
                registryPort,
                gridPort,
                needsAgent,
                plugins,
                allocator,
                limits,
                identity,
                group,
                zooKeeper,
                sharedFlags,
                other);
    }

    public MasterConfig withPlugins(Plugins other) {
        return new MasterConfig(
                dataDir,
                http,
                registryPort,
                gridPort,
                needsAgent,
                other,
                allocator,
                limits,
                identity,
                group,
                zooKeeper,
                sharedFlags,
                settings);
    }

    public MasterConfig withLimits(Limits other) {
        return new MasterConfig(
                dataDir,
                http,
                registryPort,
                gridPort,
                needsAgent,
                plugins,
                allocator,
                other,
                identity,
                group,
                zooKeeper,
                sharedFlags,
                settings);
    }

    public MasterConfig withAllocator(Optional<ChosenAllocator> other) {
        return new MasterConfig(
                dataDir,
                http,
                registryPort,
                gridPort,
                needsAgent,
                plugins,
                other,
                limits,
                identity,
                group,
                zooKeeper,
                sharedFlags,
                settings);
    }

    public MasterConfig publishingIn(Optional<ZooKeeperConfig> other) {
        return new MasterConfig(
                dataDir,
                http,
                registryPort,
                gridPort,
                needsAgent,
                plugins,
                allocator,
                limits,
                identity,
                group,
                other,
                sharedFlags,
                settings);
    }

    public MasterConfig asking(IdentityConfig other) {
        return new MasterConfig(
                dataDir,
                http,
                registryPort,
                gridPort,
                needsAgent,
                plugins,
                allocator,
                limits,
                other,
                group,
                zooKeeper,
                sharedFlags,
                settings);
    }

    /**
     * The same as one of several masters: the one that listens where this one does by now.
     *
     * @throws IllegalArgumentException as {@link MasterGroup#of}
     */
    public MasterConfig among(List<MasterAddress> masters) throws IOException {
        return with(MasterGroup.of(masters, http));
    }

    /** The same as a master that is to be added to the cluster of the given masters. */
    public MasterConfig joining(List<MasterAddress> masters) throws IOException {
        if (http.port() == 0) {
            throw new IllegalArgumentException("A master that joins a cluster needs a fixed port.");
        }
        var own = new ListenAddress(http.host(), http.shown().hostname(), http.port()).seenFrom(masters.getFirst());
        return with(new MasterGroup(masters, own, true));
    }

    private MasterConfig with(MasterGroup among) {
        return new MasterConfig(
                dataDir,
                http.unlessNamed(among.own().host()),
                registryPort,
                gridPort,
                needsAgent,
                plugins,
                allocator,
                limits,
                identity,
                Optional.of(among),
                zooKeeper,
                sharedFlags,
                settings);
    }

    /** Omits the settings, which can hold secrets. */
    @Override
    public String toString() {
        return "MasterConfig[%s]".formatted(dataDir);
    }

    ProviderZips providerZips(DataDirectory data) {
        var merged = new HashMap<>(plugins.settings());
        merged.merge(
                new PluginId("local"),
                Map.of("directory", data.localMachines().toString()),
                (given, defaults) -> SettingChanges.overlay(defaults, given));
        var shipped = plugins.bundled().stream().map(directory -> directory.resolve("providers"));
        return new ProviderZips(data.nodeProviders(), shipped.toList(), data.unpackedProviders(), merged);
    }

    PluginHostConfig pluginHost(DataDirectory data, Supplier<Settings> cluster) {
        return new PluginHostConfig(
                data.plugins(),
                data.unpacked(),
                plugins.bundled(),
                plugins.settings(),
                () -> cluster.get().trusted(),
                () -> cluster.get().destinations(),
                limits.callbackTimeout());
    }
}
