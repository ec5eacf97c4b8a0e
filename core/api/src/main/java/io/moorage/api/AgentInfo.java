package io.moorage.api;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The description that an agent sends when it registers.
 *
 * @param hostname the name shown to users and matched by {@code hostname} constraints
 * @param ip the address at which the host ports of tasks are reachable
 * @param port the port of the agent's HTTP endpoints
 * @param resources the agent's total resources
 * @param attributes the agent's attributes, sorted by name
 * @param version the agent's software version
 * @param domain the agent's fault domain, if configured
 * @param capabilities the optional features that the agent supports
 * @param runtimes the state of the agent's runtimes; a built-in one that is not listed is assumed to be available
 * @param plugins the state of the agent's plugins
 * @param units the resources that plugins divide into units, by name
 */
@Experimental
public record AgentInfo(
        String hostname,
        String ip,
        int port,
        Resources resources,
        SortedMap<String, Value> attributes,
        String version,
        Optional<FaultDomain> domain,

        SortedSet<String> capabilities,

        List<RuntimeStatus> runtimes,

        List<AgentPluginStatus> plugins,

        SortedMap<String, UnitLayout> units) {
    public AgentInfo {
        units = units == null ? Collections.emptySortedMap() : SortedArrayMap.copyOf(units);
        plugins = plugins == null ? List.of() : List.copyOf(plugins);
        runtimes = runtimes == null ? List.of() : List.copyOf(runtimes);
        attributes = Collections.unmodifiableSortedMap(new TreeMap<>(attributes));
        // What was written before there were domains leaves it out, and a codec then gives null.
        domain = domain == null ? Optional.empty() : domain;
        capabilities = capabilities == null || capabilities.isEmpty()
                ? Collections.emptySortedSet()
                : Collections.unmodifiableSortedSet(new TreeSet<>(capabilities));
    }

    /** Creates an agent that advertises no runtimes. */
    public AgentInfo(
            String hostname,
            String ip,
            int port,
            Resources resources,
            SortedMap<String, Value> attributes,
            String version,
            Optional<FaultDomain> domain,
            SortedSet<String> capabilities) {
        this(
                hostname,
                ip,
                port,
                resources,
                attributes,
                version,
                domain,
                capabilities,
                List.of(),
                List.of(),
                Collections.emptySortedMap());
    }

    /** Creates a description without a fault domain. */
    public AgentInfo(
            String hostname,
            String ip,
            int port,
            Resources resources,
            SortedMap<String, Value> attributes,
            String version) {
        this(hostname, ip, port, resources, attributes, version, Optional.empty(), Collections.emptySortedSet());
    }

    /** Returns whether the agent has any GPUs, reserved or not. */
    public boolean hasGpus() {
        return resources.byName().containsKey(Resources.GPUS)
                || resources.special().stream()
                        .anyMatch(resource -> resource.name().equals(Resources.GPUS));
    }

    /**
     * Returns whether both descriptions have the same attributes, fault domain, units and missing runtimes. When one changes,
     * a framework that declined the agent may want it again.
     */
    public boolean isLike(AgentInfo other) {
        return attributes.equals(other.attributes)
                && domain.equals(other.domain)
                && units.equals(other.units)
                && filtersPorts() == other.filtersPorts()
                && missingRuntimes().equals(other.missingRuntimes())
                && pluginRuntimes().equals(other.pluginRuntimes());
    }

    /** Returns whether a plugin of the agent is a {@code PortFilter}, healthy or not. */
    public boolean hasPortFilter() {
        return portFilters().findAny().isPresent();
    }

    /** Returns whether the agent can enforce the protection of services. */
    public boolean filtersPorts() {
        return portFilters()
                .anyMatch(plugin -> plugin.loaded() && plugin.reason().isEmpty());
    }

    private Stream<AgentPluginStatus> portFilters() {
        return plugins.stream().filter(plugin -> plugin.provides().contains(AgentPluginStatus.PORT_FILTER + " "));
    }

    /** Returns a copy with the given resources. */
    public AgentInfo with(Resources others) {
        return new AgentInfo(
                hostname, ip, port, others, attributes, version, domain, capabilities, runtimes, plugins, units);
    }

    /** Returns a copy with the given runtimes. */
    public AgentInfo withRuntimes(List<RuntimeStatus> others) {
        return new AgentInfo(
                hostname, ip, port, resources, attributes, version, domain, capabilities, others, plugins, units);
    }

    /** Returns a copy with the given plugins. */
    public AgentInfo withPlugins(List<AgentPluginStatus> others) {
        return new AgentInfo(
                hostname, ip, port, resources, attributes, version, domain, capabilities, runtimes, others, units);
    }

    /** Returns a copy with the given units. */
    public AgentInfo withUnits(SortedMap<String, UnitLayout> others) {
        return new AgentInfo(
                hostname, ip, port, resources, attributes, version, domain, capabilities, runtimes, plugins, others);
    }

    /** Returns the names of the available runtimes that plugins provide. */
    public List<String> pluginRuntimes() {
        // A loop, because this runs for every offer.
        var provided = new ArrayList<String>(0);
        for (var runtime : runtimes) {
            if (runtime.available() && RuntimeStatus.isOfPlugin(runtime.name())) {
                provided.add(runtime.name());
            }
        }
        return List.copyOf(provided);
    }

    /** Returns whether none of these runtimes is missing. */
    public boolean hasRuntimes(List<String> names) {
        var missing = missingRuntimes();
        var provided = pluginRuntimes();
        for (var name : names) {
            if (!RuntimeStatus.isPresent(name, missing, provided)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the names of the runtimes that the agent reports as unavailable. */
    public List<String> missingRuntimes() {
        // A loop, because this runs for every offer.
        var missing = new ArrayList<String>(0);
        for (var runtime : runtimes) {
            if (!runtime.available()) {
                missing.add(runtime.name());
            }
        }
        return List.copyOf(missing);
    }
}
