package io.moorage.pools;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.pools.fleet.Fleet;
import io.moorage.pools.fleet.Rental;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/** Serves the lists of machines and costs. */
record PoolRoutes(Fleet fleet) {
    private static final int PREFIX_SEGMENTS = 3;

    Response answer(Request request) {
        var call = Call.of(request).from(PREFIX_SEGMENTS);
        if (!call.rest().isEmpty() || !Set.of("machines", "costs").contains(call.resource())) {
            return Answer.message(404, "No such endpoint: %.200s.".formatted(request.path()));
        }
        if (!Set.of("GET", "HEAD").contains(call.method())) {
            return Answer.message(405, "Use GET.");
        }
        return call.resource().equals("machines") ? Answer.json(200, machines(call.parameter("pool"))) : costs(call);
    }

    /** Lists the machines of one pool, or of all. */
    ObjectNode machines(Optional<String> poolId) {
        var json = JsonText.object();
        var list = json.putArray("machines");
        var pools = fleet.pools().stream()
                .filter(pool -> poolId.map(pool.id()::equals).orElse(true))
                .toList();
        var bootSeconds = json.putObject("bootSeconds");
        pools.forEach(pool -> pool.boot().ifPresent(boot -> bootSeconds.put(pool.id(), boot.toMillis() / 1000.0)));
        var failures = json.putArray("failures");
        pools.forEach(pool -> fleet.watch(pool)
                .health()
                .problems()
                .forEach((step, failure) -> failures.addObject()
                        .put("pool", pool.id())
                        .put("step", step)
                        .put("attempts", failure.count())
                        .put("message", failure.message())));
        pools.stream()
                .flatMap(pool -> fleet.machines(pool).stream().sorted(Comparator.comparing(Rental::requestedAt)))
                .forEach(rental -> {
                    var agent = fleet.agent(rental);
                    var keptBy = list.addObject()
                            .put("id", rental.id())
                            .put("pool", rental.pool())
                            .put("type", rental.type().orElse(null))
                            .put("state", fleet.state(rental).name())
                            .put(
                                    "providerId",
                                    rental.providerId()
                                            .filter(id -> !id.isEmpty())
                                            .orElse(null))
                            .put(
                                    "agentId",
                                    agent.map(known -> known.id().value()).orElse(null))
                            .put("pricePerHour", rental.pricePerHour())
                            .put("since", rental.requestedAt().toString())
                            .putArray("keptBy");
                    agent.ifPresent(known -> known.keptBy().forEach(keptBy::add));
                });
        return json;
    }

    Response costs(Call call) {
        Instant from;
        Instant to;
        try {
            from = call.parameter("from").map(Instant::parse).orElse(Instant.MIN);
            to = call.parameter("to").map(Instant::parse).orElse(Instant.MAX);
        } catch (DateTimeParseException malformed) {
            return Answer.message(400, "'from' and 'to' must be times such as 2026-01-05T10:00:00Z.");
        }
        if (from.isAfter(to)) {
            return Answer.message(400, "'from' must not be after 'to'.");
        }
        var json = JsonText.object();
        var list = json.putArray("rows");
        fleet.costs()
                .rows(from, to)
                .forEach(row -> list.addObject()
                        .put("workload", row.pool())
                        .put("pool", row.pool())
                        .put("provider", row.provider().orElse(null))
                        .put("role", row.role().orElse(null))
                        .put("machineHours", row.amount().machineHours())
                        .put("cost", row.amount().cost()));
        return Answer.json(200, json);
    }
}
