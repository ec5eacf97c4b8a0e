package io.moorage.master.rules;

import io.moorage.api.Blob;
import io.moorage.api.Epoch;
import io.moorage.api.PluginId;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.engine.change.ClusterRules;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.state.Decided;
import io.moorage.master.identity.ActiveRules;
import io.moorage.master.identity.RuleKind;
import io.moorage.master.plugins.PluginHost;
import io.moorage.master.server.MasterContext;
import io.moorage.workload.TurnScheduler;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The leader's work that follows from the rules: it stores edited flag files, and tells plugins of a new policy. */
public final class RuleUpdates {
    private static final Logger LOG = LoggerFactory.getLogger(RuleUpdates.class);
    private static final Ticket UNANSWERED = new Ticket(0);
    private static final long RETRY_MILLIS = 1_000;

    private final MasterContext master;
    private final FlagFiles flags;
    private final PluginHost plugins;
    private final BiFunction<PluginHost.Answerer, Request, CompletableFuture<Response>> send;

    /** The plugins that have not yet confirmed the launch policy of this version. */
    private final Map<PluginId, Long> untold = new ConcurrentHashMap<>();

    private final AtomicInteger running = new AtomicInteger();

    /** What the flags and defaults were last compared with, without finding anything to store. */
    private volatile Optional<Compared> compared = Optional.empty();

    private volatile TermStart start = new TermStart(-1, false, false);

    // Only the loop uses this.
    private ClusterRules seen = ClusterRules.NONE;

    private record Compared(long version, boolean secureDefaults) {}

    /** Without agents, no work has run. The teams are noted early, because a plugin that restarts lacks its roles for a moment. */
    private record TermStart(long term, boolean hadAgents, boolean hadTeams) {}

    public RuleUpdates(
            MasterContext master,
            FlagFiles flags,
            PluginHost plugins,
            BiFunction<PluginHost.Answerer, Request, CompletableFuture<Response>> send) {
        this.master = master;
        this.flags = flags;
        this.plugins = plugins;
        this.send = send;
        master.vertx().setPeriodic(RETRY_MILLIS, timer -> retry());
    }

    /** Called on the loop after each turn. */
    public void released(Epoch epoch, Decided decided) {
        var rules = decided.rules();
        if (epoch.term() != start.term()) {
            start = new TermStart(epoch.term(), !decided.agents().isEmpty(), DefaultProtection.hasTeams(decided));
            untold.clear(); // Plugins declare their workloads when they start.
            inBackground(() -> {
                storeEdits();
                warnOfIgnoredFlags(rules);
            });
        } else if (rules.version() != seen.version()) {
            LOG.info("The rules were changed to version {}.", rules.version());
            if (!rules.launchPolicy().equals(seen.launchPolicy())) {
                decided.plugins()
                        .forEach((id, plugin) -> plugin.frameworkId()
                                .flatMap(decided::framework)
                                .filter(framework -> framework.tornDownAt().isEmpty())
                                .ifPresent(framework -> untold.put(id, rules.version())));
                master.vertx().runOnContext(nothing -> untold.forEach(this::tell));
            }
        }
        seen = rules;
    }

    /** A full queue may have dropped an edit, and a plugin that was starting may have missed its request. */
    private void retry() {
        if (master.loop().published().leads()) {
            var now = new Compared(
                    master.loop().published().state().decided().rules().version(),
                    master.authority().hasSecureDefaults());
            if (running.get() == 0 && !compared.equals(Optional.of(now))) {
                inBackground(this::storeEdits);
            }
            untold.forEach(this::tell);
        }
    }

    /** Comparing and storing credentials takes slow hashes. */
    private void inBackground(Runnable work) {
        running.incrementAndGet();
        Thread.ofPlatform().daemon().name("moorage-rules").start(() -> {
            try {
                work.run();
            } finally {
                running.decrementAndGet();
            }
        });
    }

    private void storeEdits() {
        var published = master.loop().published();
        var known = start;
        // The loop publishes its first turn before it reports it here, and the default depends on that turn.
        if (published.epoch().filter(epoch -> epoch.term() == known.term()).isEmpty()) {
            return;
        }
        var stored = published.state().decided().rules();
        var changes = new RuleChanges(master.authority().rules()::encode);
        var byPasswords = flags.atStart().stream()
                .collect(Collectors.partitioningBy(flag -> flag.content().kind() == RuleKind.CREDENTIALS));
        byPasswords.getOrDefault(false, List.of()).forEach(flag -> add(changes, flag, stored));
        boolean secureDefaults = master.authority().hasSecureDefaults();
        if (secureDefaults) {
            var decided = published.state().decided();
            boolean teamsWork = known.hadAgents() && (known.hadTeams() || DefaultProtection.hasTeams(decided));
            DefaultProtection.addTo(changes, decided, flags.atStart(), teamsWork);
        }
        // Hashing can take minutes, for which the other files must not wait.
        if (changes.kinds().isEmpty()) {
            byPasswords.getOrDefault(true, List.of()).forEach(flag -> add(changes, flag, stored));
        }
        if (changes.kinds().isEmpty()) {
            compared = Optional.of(new Compared(stored.version(), secureDefaults));
        } else {
            LOG.info("Storing {} from this master's edited flags or its defaults.", changes.kinds());
            published
                    .epoch()
                    .ifPresent(epoch ->
                            master.loop().offer(epoch, changes.command(UNANSWERED, Optional.of(stored.version()))));
        }
    }

    /** The file keeps the time of its edit, so that another master's later edit still replaces it. */
    private void add(RuleChanges changes, FlagFiles.Flag flag, ClusterRules stored) {
        try {
            boolean first = flag.isUnstored(stored);
            if (first || flag.replaces(stored)) {
                changes.add(
                        RuleMerge.keepingProtection(flag.content(), stored),
                        RuleChanges.source(flag.content(), master),
                        first ? ActiveRules.FIRST_FLAG : "restart",
                        flag.editedAt());
            }
        } catch (IllegalArgumentException e) {
            LOG.error("Cannot store the file of {}. {}", flag.content().kind().flag(), e.getMessage());
        }
    }

    private void warnOfIgnoredFlags(ClusterRules stored) {
        for (var flag : flags.atStart()) {
            var file = stored.files().get(flag.content().kind().key());
            if (file != null
                    && !flag.content().isDefault()
                    && !flag.isUnstored(stored)
                    && !flag.replaces(stored)
                    && !RuleMerge.matches(flag.content(), stored)) {
                LOG.warn(
                        "Ignoring {}: it differs from the stored rules of {}, and is not a newer edit. See 'moor rules'.",
                        flag.content().kind().flag(),
                        file.writtenAt());
            }
        }
    }

    private void tell(PluginId plugin, long version) {
        var answerer = plugins.answerer(plugin);
        if (!untold.remove(plugin, version) || answerer.isEmpty()) {
            return;
        }
        var request = new Request("POST", TurnScheduler.POLICY_PATH, Map.of(), Map.of(), Blob.EMPTY);
        var unused = send.apply(answerer.get(), request).whenComplete((response, error) -> {
            if (response != null && response.status() == 503) {
                untold.putIfAbsent(plugin, version);
            }
        });
    }
}
