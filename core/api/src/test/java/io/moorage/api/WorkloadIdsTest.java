package io.moorage.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkloadIdsTest {
    @ParameterizedTest
    @ValueSource(strings = {"a", "a-1", "shop/nightly", "a/b/c--d"})
    void shouldAcceptNamesAndPaths(String id) {
        assertThat(WorkloadIds.problem(id, 12)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/", "/a", "a/", "a//b", "..", "a/../b", "a/./b"})
    void shouldRejectSegmentsThatAPathWouldResolve(String id) {
        assertThat(WorkloadIds.problem(id, 12)).contains(WorkloadIds.AMBIGUOUS_SEGMENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"A/b", "a/b_c", "a.b/c", "a~b", "a/-b", "a-/b", "a/b\n", "a/ü", "shop/nightly1"})
    void shouldRejectOtherCharactersAndLongIds(String id) {
        assertThat(WorkloadIds.problem(id, 12)).isPresent();
    }

    @Test
    void shouldKeepSimilarIdsApartInTaskIds() {
        var ids = List.of("a/b", "a-b", "a_b", "a.b", "ab");

        var taskIds = ids.stream().map(WorkloadIds::flat).map(TaskId::new).toList();

        assertThat(taskIds).map(task -> WorkloadIds.ofFlat(task.value())).isEqualTo(ids);
    }
}
