package io.moorage.replay.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.UserFile;
import io.moorage.cli.command.FlagUnits;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.importers.DefinitionFile;
import io.moorage.cli.workload.importers.OlderKind;
import io.moorage.protocol.json.RecordReader;
import io.moorage.replay.cluster.ReplayException;
import io.moorage.replay.history.History;
import io.moorage.replay.rehearsal.Scenario;
import io.moorage.workload.format.bundled.BundledFields;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The flags of {@code moor rehearse} that change something. */
final class ChangeOptions {
    private static final String NUMBER = "\\d{1,9}(\\.\\d{1,6})?";

    @Option(
            names = "--quota",
            paramLabel = "ROLE:cpus=N",
            description =
                    "a role's limits, separated by commas; guarantee.cpus=N sets a guarantee, and 'none' removes either")
    private List<String> quotas = new ArrayList<>();

    @Option(names = "--weight", paramLabel = "ROLE=N", description = "a role's weight")
    private List<String> weights = new ArrayList<>();

    @Option(names = "--agents", paramLabel = "-N|+N|N", description = "fewer, more or exactly this many agents")
    private Optional<String> agents = Optional.empty();

    @Option(names = "--pool", paramLabel = "FILE", description = "add a node pool, or replace the one with its ID")
    private List<String> pools = new ArrayList<>();

    @Option(names = "--revocable", paramLabel = "ROLE", description = "run a role's jobs on reclaimed resources")
    private List<String> revocable = new ArrayList<>();

    @Option(names = "--right-size", description = "lower requests to what 'moor usage oversized' would suggest")
    private boolean rightSize;

    @Option(names = "--allocator", paramLabel = "NAME", description = "drf or bin-packing")
    private Optional<String> allocator = Optional.empty();

    @Option(
            names = "--plugin",
            paramLabel = "ZIP",
            description = "an allocator, estimator or QoS controller; it runs in this process")
    private Optional<Path> plugin = Optional.empty();

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "a setting of that plugin")
    private Map<String, String> settings = new TreeMap<>();

    boolean any() {
        return rightSize
                || !settings.isEmpty()
                || Stream.of(quotas, weights, pools, revocable).anyMatch(list -> !list.isEmpty())
                || Stream.of(agents, allocator, plugin).anyMatch(Optional::isPresent);
    }

    Scenario apply(Scenario unchanged, PluginZips zips, Consumer<String> warnings) {
        var scenario = rightSize ? unchanged.withRightSizes() : unchanged;
        for (var quota : quotas) {
            scenario = withQuota(scenario, quota);
        }
        for (var weight : weights) {
            var parts = match("--weight", weight, "(.+)[=:](" + NUMBER + ")", "ml=2");
            scenario = scenario.withWeight(parts.group(1), Double.parseDouble(parts.group(2)));
        }
        if (agents.isPresent()) {
            var parts = match("--agents", agents.get(), "([-+]?)\\d{1,6}", "-10");
            scenario = scenario.withAgents(
                    Integer.parseInt(parts.group()) + (parts.group(1).isEmpty() ? 0 : scenario.agents()));
        }
        for (var file : pools) {
            for (var definition : UserFile.read(file, text -> DefinitionFile.parse(file, text, warnings))) {
                scenario = scenario.withPool(pool(definition));
            }
        }
        for (var role : revocable) {
            scenario = scenario.withRevocable(role);
        }
        if (allocator.isPresent()) {
            scenario = withAllocator(scenario, allocator.get(), zips)
                    .orElseThrow(
                            () -> invalid("--allocator", allocator.get(), "Use drf or bin-packing, or --plugin ZIP."));
        }
        if (plugin.isEmpty() && !settings.isEmpty()) {
            throw invalid("--set", String.join(", ", settings.keySet()), "Name the plugin with --plugin ZIP.");
        }
        return plugin.isPresent() ? zips.apply(scenario, plugin.get(), settings) : scenario;
    }

    /** Returns empty if this installation does not have the allocator. */
    static Optional<Scenario> withAllocator(Scenario scenario, String name, PluginZips zips) {
        return name.equals("drf")
                ? Optional.of(scenario.withAllocator(Optional.empty()))
                : PluginZips.shipped(name).map(zip -> zips.apply(scenario, zip, Map.of()));
    }

    private static Scenario withQuota(Scenario scenario, String text) {
        var example = "ml:cpus=40,guarantee.gpus=2";
        var parts = match("--quota", text, "(.+):([^:]+)", example);
        var amounts = new TreeMap<String, Double>();
        for (var item : parts.group(2).split(",", -1)) {
            var amount = match("--quota", item.strip(), "(?:(guarantee|limit)\\.)?([\\w-]+)=(none|\\d.*)", example);
            amounts.put(
                    Objects.requireNonNullElse(amount.group(1), "limit") + "." + amount.group(2),
                    amount.group(3).equals("none")
                            ? Double.POSITIVE_INFINITY
                            : FlagUnits.amount(amount.group(2), amount.group(3))
                                    .orElseThrow(
                                            () -> invalid("--quota", item.strip(), "Example: --quota " + example)));
        }
        return scenario.withQuota(parts.group(1), amounts);
    }

    private static History.Pool pool(Definition definition) {
        if (!definition.kindName().equals("pool")) {
            throw invalid("--pool", definition.file(), "Use a file with 'kind: pool'.");
        }
        var json = definition.json().deepCopy();
        json.remove(List.of(
                "kind",
                "provider",
                "settings",
                "secrets",
                "role",
                "domain",
                "runtimes",
                "joinTimeoutSeconds",
                "noticeSeconds",
                "removeAfterSeconds",
                "terminateUnknown",
                "rebalance",
                "notify"));
        json.path("types")
                .valueStream()
                .filter(JsonNode::isObject)
                .forEach(type -> ((ObjectNode) type).remove("settings"));
        try {
            return OlderKind.of(definition).isEmpty()
                    ? History.Pool.of(BundledFields.pool().read(definition.json()))
                    : RecordReader.REQUEST.read(json, History.Pool.class);
        } catch (IllegalArgumentException e) {
            throw new ReplayException(
                    "The pool in '%s' is invalid: %s".formatted(definition.file(), e.getMessage()), e);
        }
    }

    private static MatchResult match(String flag, String text, String form, String example) {
        var matcher = Pattern.compile(form).matcher(text);
        if (!matcher.matches()) {
            throw invalid(flag, text, "Example: %s %s".formatted(flag, example));
        }
        return matcher;
    }

    private static FailedException invalid(String flag, String value, String remedy) {
        return FailedException.usage("Cannot rehearse.", "'%s' is not valid for %s.".formatted(value, flag), remedy);
    }
}
