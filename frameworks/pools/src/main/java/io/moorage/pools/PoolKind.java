package io.moorage.pools;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.api.volume.DataLoss;
import io.moorage.pools.fleet.Controller;
import io.moorage.pools.fleet.Fleet;
import io.moorage.pools.fleet.Pool;
import io.moorage.pools.model.PoolReader;
import io.moorage.pools.model.PoolSpec;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.KindFormat;
import io.moorage.workload.kind.ListEntry;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.kind.WorkloadHistory;
import io.moorage.workload.kind.WorkloadKind;
import io.moorage.workload.notify.Notifier;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.page.Page;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The requests that create, change and remove pools.
 *
 * @param mastersHaveDomain whether the masters have a fault domain, without which no agent may have one
 */
record PoolKind(
        Fleet fleet, Controller controller, WorkloadHistory history, Notifier notifier, boolean mastersHaveDomain)
        implements WorkloadKind {
    static final int POOLS_MAX = 32;
    static final int DEFINITION_CHARS_MAX = 64 * 1024;
    private static final int ID_LENGTH_MAX = 63;

    @Override
    public String readId(Cursor definition) {
        return WorkloadKind.readPathId(definition, ID_LENGTH_MAX);
    }

    @Override
    public Collection<String> ids() {
        return fleet.pools().stream().filter(fleet::visible).map(Pool::id).toList();
    }

    @Override
    public Optional<Workload> find(Turn turn, String id) {
        return report(id).map(PoolReport::workload);
    }

    @Override
    public void addDetails(Turn turn, String id, Workload report) {
        var rows = machines(id)
                .valueStream()
                .map(machine -> List.of(
                        machine.path("id").asText(),
                        machine.path("type").asText(""),
                        machine.path("state").asText().toLowerCase(Locale.ROOT),
                        machine.path("agentId").asText(""),
                        machine.path("providerId").asText(""),
                        machine.path("pricePerHour").asText(""),
                        machine.path("since").asText(""),
                        machine.path("keptBy")
                                .valueStream()
                                .map(JsonNode::asText)
                                .collect(Collectors.joining("; "))))
                .toList();
        report.table(
                List.of("MACHINE", "TYPE", "STATE", "AGENT", "PROVIDER ID", "PRICE/H", "REQUESTED", "KEPT BY"), rows);
        fleet.pool(id)
                .filter(this::canBeAbandoned)
                .ifPresent(any -> report.afterRemoval("Check at the provider that none of its machines is left."));
    }

    @Override
    public Optional<ObjectNode> output(Turn turn, String command, String id) {
        return command.equals("describe")
                ? Optional.of(JsonText.object().set("machines", machines(id)))
                : Optional.empty();
    }

    @Override
    public Optional<Response> costs(Turn turn, Call call) {
        return Optional.of(new PoolRoutes(fleet).costs(call));
    }

    private JsonNode machines(String id) {
        return new PoolRoutes(fleet).machines(Optional.of(id)).path("machines");
    }

    private boolean canBeAbandoned(Pool pool) {
        return !pool.active()
                && (fleet.watch(pool).health().listFailed()
                        || (fleet.machines(pool).isEmpty()
                                && !fleet.unknown(pool).isEmpty()));
    }

    @Override
    public Optional<ListEntry> listEntry(Turn turn, String id) {
        return report(id).map(PoolReport::listEntry);
    }

    @Override
    public List<Action> actions() {
        return new PoolActions(fleet, controller).all();
    }

    @Override
    public Optional<WorkloadHistory> workloadHistory() {
        return Optional.of(history);
    }

    @Override
    public Optional<Notifier> workloadNotifier() {
        return Optional.of(notifier);
    }

    @Override
    public Optional<KindFormat> format() {
        return Optional.of(new PoolFormat(this));
    }

    @Override
    public Optional<KindPage> kindPage(Turn turn) {
        return Optional.of(PoolPage.list());
    }

    @Override
    public Optional<Page> page(Turn turn, String id) {
        return fleet.pool(id).map(pool -> new PoolPage(fleet, pool).build());
    }

    Optional<PoolReport> report(String id) {
        return fleet.pool(id).filter(fleet::visible).map(pool -> new PoolReport(fleet, pool, controller.paused()));
    }

    @Override
    public Runnable prepare(Change change, Cursor definition) {
        var spec = PoolReader.read(change.id(), change.role(), definition);
        ObjectNode stored = definition.node().deepCopy();
        return define(change, spec, PoolReader.lifetime(definition), definition, stored.without("kind"));
    }

    /** Checks a pool against the cluster, and returns the action that stores it. */
    Runnable define(Change change, PoolSpec spec, Optional<Duration> lifetime, Cursor definition, ObjectNode stored) {
        if (definition.node().toString().length() > DEFINITION_CHARS_MAX) {
            throw new RejectedException(422, "The definition exceeds %d characters.".formatted(DEFINITION_CHARS_MAX));
        }
        boolean terminateUnknown = PoolReader.terminatesUnknown(definition);
        if (spec.domain().isPresent() && !mastersHaveDomain) {
            definition.invalidAt(
                    "domain",
                    "An agent can have a fault domain only if the masters have one. Remove it, or start the masters with --domain.");
        }
        if (definition.problems().all().isEmpty()) {
            conflict(spec, change.force()).ifPresent(message -> {
                throw new RejectedException(409, message);
            });
        }
        stored.remove(PoolReader.TERMINATE_UNKNOWN);
        return () -> {
            if (terminateUnknown) {
                fleet.pool(spec.id())
                        .ifPresent(pool ->
                                fleet.terminateUnknown(pool, change.turn().now()));
            }
            fleet.define(spec, stored, lifetime, change.turn().now());
            controller.pollNow();
        };
    }

    private Optional<String> conflict(PoolSpec spec, boolean force) {
        var stored = fleet.pool(spec.id());
        if (stored.isEmpty()) {
            return fleet.pools().size() < POOLS_MAX
                    ? Optional.empty()
                    : Optional.of(
                            "Cannot create pool '%s': the limit of %d pools is reached. Remove one; it counts for ten more minutes if it had machines."
                                    .formatted(spec.id(), POOLS_MAX));
        }
        // A deleted machine that no list has shown may still appear.
        if (fleet.rentals(stored.get()).stream().noneMatch(rental -> rental.live() || !rental.listed())) {
            return Optional.empty();
        }
        var old = stored.get().spec().account();
        if (!old.provider().equals(spec.account().provider())) {
            return Optional.of(
                    "Cannot change the provider of pool '%s': it may have machines at '%s'. Create a pool with another ID."
                            .formatted(spec.id(), old.provider()));
        }
        if (!force && !old.equals(spec.account())) {
            return Optional.of(
                    "Cannot change the settings, secrets or role of pool '%s': it may have machines that the provider would no longer find. Create a pool with another ID, or use --force if the account and region stay the same."
                            .formatted(spec.id()));
        }
        return Optional.empty();
    }

    @Override
    public List<DataLoss> purgeLosses(Change change) {
        return fleet.pool(change.id()).stream()
                .flatMap(pool -> fleet.rentals(pool).stream())
                .flatMap(rental -> fleet.agent(rental).stream())
                .filter(agent -> !agent.keptBy().isEmpty())
                .map(agent -> new DataLoss(
                        agent.machineId(),
                        "machine '%s' with %s".formatted(agent.machineId(), String.join(" and ", agent.keptBy()))))
                .toList();
    }

    @Override
    public void remove(Change change) {
        var pool = fleet.pool(change.id()).orElseThrow();
        boolean neverWorked = !pool.reached() && fleet.rentals(pool).isEmpty();
        // Without this, a pool whose account was closed could never be removed.
        boolean abandoned = change.force() && canBeAbandoned(pool);
        if (neverWorked || abandoned) {
            fleet.forget(pool);
        } else if (change.purge() || pool.active()) {
            fleet.remove(pool, change.purge() ? Pool.Phase.PURGED : Pool.Phase.REMOVED);
            controller.pollNow();
        }
    }
}
