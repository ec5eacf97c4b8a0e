package io.moorage.master.workloads;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.tenancy.Requester;
import io.moorage.link.PluginTraits;
import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Caller;
import io.moorage.master.parts.Parts;
import io.moorage.master.plugins.PluginHost;
import io.moorage.master.server.HttpException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The workloads of all plugins. They are read on demand, shared by all callers and filtered for each. Thread-safe. */
public final class WorkloadIndex implements Parts.Source {
    private static final Logger LOG = LoggerFactory.getLogger(WorkloadIndex.class);
    private static final Duration LIFETIME_PER_ROW = Duration.ofSeconds(2).dividedBy(5_000);
    private static final long WAIT_SECONDS = 3;

    private final Vertx vertx;
    private final PluginHost plugins;
    private final Authority authority;
    private final BiFunction<PluginHost.Answerer, Request, CompletableFuture<Response>> send;
    private final Map<String, SnapshotCache<List<WorkloadRow>>> byKind = new ConcurrentHashMap<>();
    private final Map<String, SnapshotCache<WorkloadCensus>> censusByKind = new ConcurrentHashMap<>();

    private final Map<String, SnapshotCache<KindReader.Selection>> alertedByKind = new ConcurrentHashMap<>();

    /** The visible workloads, and the kinds whose plugins did not respond. */
    public record Result(List<WorkloadRow> rows, List<String> unavailable) {}

    /** Creates the index. The futures that {@code send} returns must time out. */
    public WorkloadIndex(
            Vertx vertx,
            PluginHost plugins,
            Authority authority,
            BiFunction<PluginHost.Answerer, Request, CompletableFuture<Response>> send) {
        this.vertx = vertx;
        this.plugins = plugins;
        this.authority = authority;
        this.send = send;
    }

    /** Reads all kinds. The future never fails. */
    public Future<Result> read(Caller caller) {
        return read(caller, kind -> true);
    }

    public Future<Result> read(Caller caller, Predicate<String> kinds) {
        return load(kinds(caller).filter(kinds), kind -> byKind.computeIfAbsent(kind, this::newCache))
                .map(reads -> collect(authority.requester(caller), reads));
    }

    /**
     * Reads the rows that alerts need. Only troubled jobs are kept, because there can be very many. The future never fails.
     *
     * @param isTroubled the same rule in every call, because its results are cached
     */
    public Future<Result> readForAlerts(Caller caller, Predicate<WorkloadRow> isTroubled) {
        var all = load(
                kinds(caller).filter(this::alertsOnEveryRow), kind -> byKind.computeIfAbsent(kind, this::newCache));
        var troubled = load(
                kinds(caller).filter(kind -> !alertsOnEveryRow(kind)),
                kind -> alertedByKind.computeIfAbsent(kind, same -> newAlertCache(kind, isTroubled)));
        return all.compose(reads -> troubled.map(selections -> {
            selections.forEach((kind, selection) -> reads.put(kind, selection.map(KindReader.Selection::rows)));
            return collect(authority.requester(caller), reads);
        }));
    }

    /** Counts the visible workloads of the kinds whose plugins respond. The future never fails. */
    public Future<WorkloadCensus> count(Caller caller) {
        return load(kinds(caller), kind -> censusByKind.computeIfAbsent(kind, this::newCensusCache))
                .map(reads -> {
                    var visible = new WorkloadCensus();
                    reads.values().stream()
                            .filter(Future::succeeded)
                            .forEach(read -> visible.addAll(read.result(), authority.requester(caller)::owns));
                    return visible;
                });
    }

    /** Completes when each kind has been read or has failed. */
    private static <T> Future<Map<String, Future<T>>> load(
            Stream<String> kinds, Function<String, SnapshotCache<T>> caches) {
        Map<String, Future<T>> reads = new TreeMap<>();
        kinds.forEach(kind -> reads.put(
                kind,
                caches.apply(kind)
                        .get()
                        .timeout(WAIT_SECONDS, TimeUnit.SECONDS)
                        .onFailure(error -> LOG.debug("Cannot list the workloads of kind '{}'.", kind, error))));
        return Future.join(List.copyOf(reads.values())).otherwiseEmpty().map(reads);
    }

    /** Reads one workload from its plugin, bypassing the cache. Returns empty if it is unknown or hidden. */
    public Future<Optional<WorkloadRow>> find(Caller caller, String kind, String id) {
        if (kinds(caller).noneMatch(kind::equals)) {
            return Future.succeededFuture(Optional.empty());
        }
        return vertx.executeBlocking(
                () -> reader(kind)
                        .read(id)
                        .filter(row -> authority.requester(caller).owns(row.role())),
                false);
    }

    @Override
    public Parts parts(Caller caller, String owner) {
        var name = owner.split(":/?", 2);
        if (name.length < 2 || name[1].isEmpty()) {
            throw new IllegalArgumentException("'owner' must be KIND:ID; got '%.200s'.".formatted(owner));
        }
        var report = report(caller, name[0], name[1])
                .orElseThrow(() -> new HttpException(
                        404, "No workload of kind '%.200s' has the ID '%.200s'.".formatted(name[0], name[1])));
        var pluginIds = pluginsByKind();
        return new Parts(withChildren(report)
                .map(part -> new Parts.Part(
                        pluginIds.getOrDefault(part.path("kind").asText(), ""),
                        part.path("id").asText()))
                .collect(Collectors.toSet()));
    }

    private Optional<JsonNode> report(Caller caller, String kind, String id) {
        if (kinds(caller).noneMatch(kind::equals)) {
            return Optional.empty();
        }
        try {
            return reader(kind)
                    .report(id)
                    .filter(report -> authority
                            .requester(caller)
                            .owns(new Role(report.path("role").asText(Role.DEFAULT.value()))));
        } catch (IOException | CompletionException e) {
            throw new HttpException(
                    503, "Cannot find the parts of '%.200s': its plugin is not responding. Retry later.".formatted(id));
        }
    }

    private static Stream<JsonNode> withChildren(JsonNode workload) {
        return Stream.concat(
                Stream.of(workload), workload.path("children").valueStream().flatMap(WorkloadIndex::withChildren));
    }

    /** Returns the ID of the plugin that serves each kind. */
    public Map<String, String> pluginsByKind() {
        var found = new TreeMap<String, String>();
        plugins.listings()
                .forEach(plugin -> plugin.description().kinds().stream()
                        .filter(kind -> serves(plugin.id(), kind))
                        .forEach(kind -> found.put(kind, plugin.id().value())));
        return found;
    }

    private Stream<String> kinds(Caller caller) {
        return plugins.listings().stream()
                .filter(plugin -> authority.mayUse(caller, plugin.id(), true))
                .flatMap(plugin -> plugin.description().kinds().stream().filter(kind -> serves(plugin.id(), kind)));
    }

    /** A plugin may declare a kind whose path another plugin has claimed. */
    private boolean serves(PluginId plugin, String kind) {
        return plugins.answerer(SchedulerDescription.WORKLOADS_PATH + "/" + kind)
                .map(owner -> owner.name().equals(plugin.value()))
                .orElse(true);
    }

    private static Result collect(Requester caller, Map<String, Future<List<WorkloadRow>>> reads) {
        var result = new Result(new ArrayList<>(), new ArrayList<>());
        reads.forEach((kind, read) -> {
            if (read.succeeded()) {
                read.result().stream().filter(row -> caller.owns(row.role())).forEach(result.rows::add);
            } else {
                result.unavailable.add(kind);
            }
        });
        return result;
    }

    private boolean alertsOnEveryRow(String kind) {
        var traits = traits(kind);
        return traits.alwaysOn() || traits.privileged();
    }

    private PluginTraits traits(String kind) {
        return plugins.listings().stream()
                .filter(plugin -> plugin.description().kinds().contains(kind) && serves(plugin.id(), kind))
                .map(plugin -> PluginTraits.ofPlugin(plugin.description().framework()))
                .findFirst()
                .orElse(PluginTraits.NONE);
    }

    private KindReader reader(String kind) {
        return new KindReader(
                kind,
                traits(kind),
                request -> send.apply(plugins.answerer(request.path()).orElseThrow(), request)
                        .join());
    }

    private SnapshotCache<List<WorkloadRow>> newCache(String kind) {
        return new SnapshotCache<>(
                vertx, () -> reader(kind).read(), rows -> LIFETIME_PER_ROW.multipliedBy(rows.size()));
    }

    private SnapshotCache<WorkloadCensus> newCensusCache(String kind) {
        return new SnapshotCache<>(
                vertx, () -> reader(kind).count(), census -> LIFETIME_PER_ROW.multipliedBy(census.size()));
    }

    private SnapshotCache<KindReader.Selection> newAlertCache(String kind, Predicate<WorkloadRow> isTroubled) {
        return new SnapshotCache<>(
                vertx, () -> reader(kind).select(isTroubled), found -> LIFETIME_PER_ROW.multipliedBy(found.total()));
    }
}
