package io.moorage.replay.cli;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.tasks.client.PastTasks;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.protocol.api.HistoryApi;
import io.moorage.protocol.api.RoleApi;
import io.moorage.protocol.api.SharingApi;
import io.moorage.protocol.api.StatusApi;
import io.moorage.protocol.api.UsageApi;
import io.moorage.protocol.json.RecordReader;
import io.moorage.replay.history.History;
import io.moorage.replay.history.HistoryFile;
import io.moorage.replay.history.Recording;
import io.moorage.replay.history.Traits;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.bundled.BundledFields;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads a history from the masters, with GET requests only. */
record ClusterHistory(MasterClient master) {
    private static final String FAILURE = "Cannot read the cluster's history.";

    History read(Instant since, Instant now) {
        var capacity = new ArrayList<HistoryApi.CapacityChange>();
        var completeSince = Optional.<Instant>empty();
        for (var cursor = Optional.of(""); cursor.isPresent(); ) {
            var page = get(ApiRequest.of(HistoryApi.LIST_CAPACITY_HISTORY)
                    .query("limit", HistoryApi.LIMIT_MAX)
                    .query("cursor", cursor.get()));
            capacity.addAll(page.changes());
            completeSince = page.completeSince();
            cursor = page.next();
        }
        var notes = new ArrayList<String>();
        var from = Recording.start(since, capacity, completeSince);
        if (from.isAfter(since)) {
            notes.add(
                    "The history begins at %s, later than requested.".formatted(from.truncatedTo(ChronoUnit.SECONDS)));
        }
        var recording = new Recording(from, now, capacity);
        var tasks =
                new PastTasks(master).with("since", from).with("running", true).with("limit", HistoryApi.LIMIT_MAX);
        for (var cursor = Optional.of(""); cursor.isPresent(); ) {
            var page = tasks.with("cursor", cursor.get()).page();
            page.tasks().forEach(recording::add);
            cursor = page.next();
            if (recording.size() > HistoryFile.TASKS_MAX) {
                throw FailedException.refused(
                        FAILURE,
                        "It has more than %,d tasks.".formatted(HistoryFile.TASKS_MAX),
                        "Use a shorter --since.");
            }
        }
        notes.addAll(recording.gaps());
        var allocator = get(ApiRequest.of(StatusApi.GET_ALLOCATOR));
        var header = header(from, now, allocator, notes);
        var traits = new Traits(header.pools().isEmpty() ? Map.of() : bootTimes());
        return new History(header, recording.changes(), recording.tasks(), traits);
    }

    private Map<String, Duration> bootTimes() {
        var times = new TreeMap<String, Duration>();
        master.get("/moorage/v1/pools/machines")
                .json()
                .path("bootSeconds")
                .forEachEntry(
                        (pool, seconds) -> times.put(pool, Duration.ofMillis(Math.round(1000 * seconds.asDouble()))));
        return times;
    }

    private History.Header header(Instant from, Instant to, StatusApi.Allocator allocator, List<String> notes) {
        var shares = get(ApiRequest.of(SharingApi.GET_SHARES).query("limit", 0));
        if (shares.preemption().isEmpty()) {
            notes.add("The token may not see the masters' flags, so the replay preempts nothing.");
        }
        if (shares.waitingInAll() > 0) {
            notes.add("Workloads with tasks that still wait: %,d. The history has only tasks that were launched."
                    .formatted(shares.waitingInAll()));
        }
        var usage = master.send(ApiRequest.of(UsageApi.GET_SAVINGS)
                        .query("from", from)
                        .query("to", to)
                        .query("limit", 1))
                .json();
        long unrecorded = usage.path("unrecordedSeconds").asLong();
        if (unrecorded > 0) {
            notes.add("No master was recording for %s. Nothing could start then, but it can in the replay."
                    .formatted(Words.duration(Duration.ofSeconds(unrecorded))));
        }
        var prices = new TreeMap<String, Double>();
        usage.path("prices").forEachEntry((name, price) -> {
            if (price.asDouble() > 0 && price.isNumber()) {
                prices.put(name, price.asDouble());
            }
        });
        return new History.Header(
                from,
                Math.max(0, Duration.between(from, to).toMillis()) / 1000.0,
                allocator.name(),
                shares.preemption().flatMap(SharingApi.PreemptionFlags::preemptAfterSeconds),
                shares.preemption().flatMap(SharingApi.PreemptionFlags::fairShareAfterSeconds),
                get(ApiRequest.of(RoleApi.LIST_PRIORITIES)).priorities(),
                pools(),
                prices,
                notes);
    }

    private List<History.Pool> pools() {
        return KindClient.all(master, loading -> {
                    throw loading;
                })
                .stream()
                .filter(kind -> kind.name().equals("pool"))
                .flatMap(kind -> kind.list().stream().flatMap(pool -> kind.find(pool.id()).stream()))
                .map(pool -> pool.json().path("definition"))
                .map(pool -> FieldTable.selects(pool)
                        ? History.Pool.of(BundledFields.pool().read(pool))
                        : RecordReader.RESPONSE.read(pool, History.Pool.class))
                .toList();
    }

    private <R> R get(ApiRequest<?, R> request) {
        var answer = master.send(request);
        return request.read(answer.orFail(FAILURE, "Use a token that may see every role."));
    }
}
