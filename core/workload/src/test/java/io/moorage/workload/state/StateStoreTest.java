package io.moorage.workload.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Blob;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.workload.Deliveries;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class StateStoreTest {
    private final Map<String, Blob> stored = new TreeMap<>();

    record Old(String name) {}

    record Current(String title, int count, Optional<Instant> since, List<TaskId> tasks, Map<String, Duration> limits) {
        public boolean isEmpty() {
            return count == 0;
        }
    }

    @Test
    void shouldStoreOnlyComponentsAndReadThemBack() {
        var value = new Current(
                "a", 2, Optional.of(Deliveries.NOW), List.of(new TaskId("t")), Map.of("run", Duration.ofSeconds(3)));

        commit(store -> store.table("jobs", Current.class).put("x/y", value));

        assertThat(stored).containsExactly(Map.entry("jobs/x/y", Blob.utf8("""
                {"v":1,"fields":{"title":"a","count":2,"since":"2026-01-01T00:00:00Z","tasks":["t"],"limits":{"run":"PT3S"}}}""")));
        assertThat(new StateStore(stored).table("jobs", Current.class).get("x/y"))
                .contains(value);
        assertThat(new StateStore(stored).table("job", Current.class).all()).isEmpty();
        assertThat(commit(store -> store.table("jobs", Current.class).put("x/y", value)))
                .isEmpty();
    }

    @Test
    void shouldMigrateFromEachVersionAndRefuseANewerOne() {
        Migration rename = fields -> fields.set("title", fields.remove("name"));
        Migration addOne = fields -> fields.put("count", fields.path("count").asInt() + 1);
        commit(store -> store.table("jobs", Old.class).put("1", new Old("a")));
        commit(store -> store.table("jobs", Current.class, rename).put("2", current("b", 5)));

        assertThat(new StateStore(stored)
                        .table("jobs", Current.class, rename, addOne)
                        .all()
                        .values())
                .containsExactly(current("a", 1), current("b", 6));
        assertThatThrownBy(() -> new StateStore(stored).table("jobs", Old.class))
                .hasMessageContaining("'jobs/2' has version 2");
    }

    @Test
    void shouldKeepAnUnreadableRecordUntilItIsRemoved() {
        stored.put("jobs/bad", Blob.utf8("{\"v\":1,\"fields\":{\"name\":[]}}"));
        commit(store -> store.table("jobs", Old.class).put("good", new Old("a")));

        assertThat(new StateStore(stored).table("jobs", Old.class).unreadable()).containsOnlyKeys("bad");
        commit(store -> store.table("jobs", Old.class).remove("bad"));
        assertThat(stored).containsOnlyKeys("jobs/good");
    }

    @Test
    void shouldRejectAnOversizedRecordBeforeChangingAnything() {
        var table = new StateStore(stored).table("jobs", Old.class);

        assertThatThrownBy(() -> table.put("big", new Old("x".repeat(SchedulerCall.Put.VALUE_BYTES_MAX))))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(table.all()).isEmpty();
    }

    private static Current current(String title, int count) {
        return new Current(title, count, Optional.empty(), List.of(), Map.of());
    }

    private List<SchedulerCall> commit(Consumer<StateStore> change) {
        var store = new StateStore(stored);
        var turn = Deliveries.turn();
        change.accept(store);
        store.flush(turn);
        for (var call : turn.toBatch().calls()) {
            if (call instanceof SchedulerCall.Put put) {
                stored.put(put.key(), put.value());
            } else if (call instanceof SchedulerCall.Delete delete) {
                stored.remove(delete.key());
            }
        }
        return turn.toBatch().calls();
    }
}
