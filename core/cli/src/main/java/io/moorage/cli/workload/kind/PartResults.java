package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.volumes.VolumeCommands;
import io.moorage.cli.volumes.named.VolumeNotes;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.workload.format.Units;
import io.moorage.workload.format.bundled.BundledFields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints what a submission to an application changes in each of its parts, and collects the results for JSON output. */
public final class PartResults {
    /** A larger application does not list its unchanged parts. */
    private static final int LISTED_MAX = 20;

    /**
     * One part.
     *
     * @param id the ID under which it runs, which differs from the definition's in an environment
     */
    public record Part(Definition definition, String id) {
        public String reference() {
            return definition.reference(id);
        }

        /** Returns the reference as the master spells it. */
        public String key() {
            return PartResults.key(definition.kindName(), id);
        }
    }

    private final AskingVerb verb;
    private final List<Part> parts;
    private final JsonNode response;
    private final Map<String, JsonNode> plans;
    private final Map<String, Part> unannounced = new LinkedHashMap<>();
    private final List<Part> starting = new ArrayList<>();
    private final Set<String> printed = new HashSet<>();
    private final Map<String, KindClient> kinds = new HashMap<>();
    private Optional<Cluster> cluster = Optional.empty();

    public PartResults(AskingVerb verb, List<Part> parts, JsonNode response) {
        this.verb = verb;
        this.parts = parts;
        this.response = response;
        plans = byKey(response.path("children").valueStream());
        changed().forEach(part -> unannounced.put(part.key(), part));
    }

    /** Indexes the children in a response or report by {@link Part#key}. */
    public static Map<String, JsonNode> byKey(Stream<JsonNode> children) {
        return children.collect(Collectors.toMap(
                child -> key(child.path("kind").asText(), child.path("id").asText()),
                child -> child,
                (first, second) -> first));
    }

    private static String key(String kind, String id) {
        return kind + ":" + id.replaceAll("^/+|/+$", "");
    }

    /** Returns the parts that the submission no longer defines, as {@code KIND:ID}. */
    public List<String> removed() {
        return Json.texts(response.path("removed")).stream()
                .map(PartResults::shown)
                .toList();
    }

    private static String shown(String key) {
        return BundledFields.hasPathId(key.substring(0, key.indexOf(':'))) ? key.replaceFirst(":/?", ":/") : key;
    }

    public static String idOf(String reference) {
        return reference.substring(reference.indexOf(':') + 1);
    }

    /** Prints the differences that a dry run has found. */
    public List<JsonNode> preview(boolean prune) {
        var results = new ArrayList<JsonNode>();
        printWarnings();
        for (var part : parts) {
            var plan = plan(part);
            boolean exists = !plan.path("created").asBoolean();
            results.add(NativeRun.printPlan(
                    verb,
                    verb.master(),
                    part.definition(),
                    part.id(),
                    plan,
                    exists,
                    differs(plan),
                    Optional.of("Would run again, because it failed.")
                            .filter(any -> plan.path("repeats").asBoolean()),
                    neverFits(part)));
        }
        for (var reference : prune ? removed() : List.<String>of()) {
            verb.say("- " + reference);
            results.add(pruned(reference));
        }
        return results;
    }

    /** Prints what is known once the master has accepted the submission. Fails for a part that cannot start. */
    public void accepted(String application) {
        printWarnings();
        for (var part : changed()) {
            if (plan(part).path("created").asBoolean()) {
                NativeRun.warnOfOtherKept(verb, verb.master(), part.id(), part.definition());
            }
            neverFits(part).ifPresent(why -> {
                if (!part.definition().has(Definition.Trait.PATH_ID)) {
                    verb.warn("'%s' cannot be placed on any agent. %s".formatted(part.id(), why));
                    return;
                }
                throw FailedException.refused(
                        "'%s' cannot be placed on any agent.".formatted(part.id()),
                        why,
                        "Request fewer resources and retry, or add a larger agent. The release of %s continues."
                                .formatted(application));
            });
        }
    }

    /** Returns the longest time after which the master itself fails the update of a part. */
    public Optional<Duration> deadline() {
        return changed().stream()
                .map(part -> NativeRun.complete(part.definition()).at("/update/timeout"))
                .flatMap(timeout -> Units.duration(timeout.asText()).stream())
                .max(Comparator.naturalOrder());
    }

    /** Prints the parts that have become ready, and those that the release has submitted, since the last call. */
    public void announce(Release release) {
        var children = byKey(release.children().stream());
        for (var key : Json.texts(release.json().path("applied"))) {
            Optional.ofNullable(unannounced.remove(key)).ifPresent(part -> {
                announce(part);
                starting.add(part);
            });
            starting.removeIf(part -> part.key().equals(key)
                    && release.isAt("UPDATING|FINISHING")
                    && isReady(children.getOrDefault(key, MissingNode.getInstance()))
                    && printIfReady(part));
        }
    }

    private static boolean isReady(JsonNode child) {
        return WorkloadReport.stateOf(child).matches("ready|succeeded");
    }

    /** The application may still have the state from before the update, so the part's own report decides. */
    private boolean printIfReady(Part part) {
        if (printed.size() >= LISTED_MAX) {
            return true;
        }
        try {
            var ready = report(part)
                    .filter(report -> isReady(report.json())
                            && report.rollout().stream().allMatch(rollout -> rollout.isAt("SETTLED")));
            ready.ifPresent(report -> printState(part, report));
            return ready.isPresent();
        } catch (FailedException unavailable) {
            return false;
        }
    }

    private Optional<WorkloadReport> report(Part part) {
        var kind = kinds.computeIfAbsent(part.definition().kindName(), name -> KindClient.named(verb.master(), name));
        return kind.findWithDetails(part.id()).or(() -> kind.findDefined(part.id()));
    }

    private void printIfUnchanged(Part part) {
        if (parts.size() <= LISTED_MAX && !differs(plan(part))) {
            verb.say("%s is unchanged.".formatted(part.reference()));
        }
    }

    private void announce(Part part) {
        var plan = plan(part);
        var line = plan.path("created").asBoolean()
                ? "Created %s."
                : plan.path("changed").asBoolean() ? "Updated %s." : "Repeating %s, which has failed.";
        verb.say(line.formatted(part.reference()));
    }

    /** Returns whether the release has yet to submit a part that comes after no other workload. */
    public boolean awaitsIndependentPart() {
        return unannounced.values().stream()
                .anyMatch(part -> part.definition().links().after().isEmpty());
    }

    /** Prints what the release has yet to change, for a command that does not wait for it. */
    public List<JsonNode> detach(String application) {
        unannounced
                .values()
                .forEach(part -> verb.say((plan(part).path("created").asBoolean() ? "Creating %s." : "Updating %s.")
                        .formatted(part.reference())));
        parts.forEach(this::printIfUnchanged);
        verb.say("Check progress with 'moor describe %s%s'.".formatted(application, verb.sameMaster()));
        return parts.stream()
                .<JsonNode>map(part -> identify(part)
                        .put("created", plan(part).path("created").asBoolean())
                        .put("changed", differs(plan(part))))
                .toList();
    }

    private static ObjectNode identify(Part part) {
        return Json.object().put("kind", part.definition().kindName()).put("id", part.id());
    }

    /** Prints the state and addresses of the parts after a release, and what it has pruned. */
    public List<JsonNode> conclude(Release release) {
        if (release.isAt("SUCCEEDED")) {
            unannounced.values().forEach(this::announce);
            unannounced.clear();
        }
        var results = new ArrayList<JsonNode>();
        var shown = verb.json() || parts.size() <= LISTED_MAX
                ? parts
                : changed().stream().limit(LISTED_MAX).toList();
        for (var part : shown) {
            var report = report(part);
            printIfUnchanged(part);
            report.filter(any -> !unannounced.containsKey(part.key()) && !printed.contains(part.key()))
                    .ifPresent(found -> printState(part, found));
            results.add(report.map(found -> found.output(verb, "run")).orElseGet(() -> identify(part)));
        }
        for (var key : Json.texts(release.json().path("pruned"))) {
            var reference = shown(key);
            verb.say("Pruned %s.".formatted(reference));
            new VolumeCommands(verb, verb.master()).reportKept(idOf(reference));
            results.add(pruned(reference));
        }
        return results;
    }

    private void printState(Part part, WorkloadReport report) {
        printed.add(part.key());
        if (report.replacesTasks()) {
            verb.say(RolloutFollower.result(report));
            RolloutFollower.printAddresses(verb, report, report);
        } else if (report.isFinite() && !differs(plan(part))) {
            verb.say("%s %s in an earlier run%s."
                    .formatted(report.id(), report.state(), FiniteWork.atEnd(report.json())));
        } else if (report.json().has("result")) {
            verb.say(report.json().at("/result/summary").asText());
        } else {
            verb.say(report.label() + ": " + report.progress());
            report.usage().forEach(verb::say);
        }
        VolumeNotes.ofDefinition(
                        verb,
                        verb.master(),
                        report.json().path("role").asText("*"),
                        part.definition().json())
                .warnOfProblems();
    }

    private void printWarnings() {
        Stream.concat(Stream.of(response), response.path("children").valueStream())
                .flatMap(plan -> DnsNames.warningsIn(plan).stream())
                .distinct()
                .forEach(verb::warn);
    }

    private Optional<String> neverFits(Part part) {
        var plan = plan(part);
        if (!plan.path("changed").asBoolean()) {
            return Optional.empty();
        }
        var after = plan.path("after") instanceof ObjectNode shown
                ? shown
                : NativeRun.complete(part.definition())
                        .put("role", plan.path("role").asText("*"));
        cluster = cluster.or(() -> Optional.of(new Cluster(verb.master())));
        return cluster.flatMap(known -> known.neverFitsNative(after));
    }

    private List<Part> changed() {
        return parts.stream().filter(part -> differs(plan(part))).toList();
    }

    private JsonNode plan(Part part) {
        return plans.getOrDefault(part.key(), MissingNode.getInstance());
    }

    private static boolean differs(JsonNode plan) {
        return plan.path("changed").asBoolean() || plan.path("repeats").asBoolean();
    }

    private static JsonNode pruned(String reference) {
        return Json.object()
                .put("kind", reference.substring(0, reference.indexOf(':')))
                .put("id", idOf(reference))
                .put("pruned", true);
    }
}
