package io.moorage.master.lists;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.engine.command.Command;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.state.Sight;
import io.moorage.link.DiskAccount;
import io.moorage.link.DiskAccount.Status;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DiskProblemsTest {
    private final Scene scene = new Scene();
    private final FakeAgent agent = new FakeAgent(scene, "a").register();

    @Test
    void shouldKeepOneProblemUntilTheDiskHasRoom() {
        assertThat(problem()).isEmpty();

        report(Status.LOW, 90);
        var low = problem().orElseThrow();
        assertThat(low.critical()).isFalse();
        assertThat(low.message()).contains("docker disk has 8 of 100 MiB free", "--manage-disk");

        agent.register();
        assertThat(problem()).contains(low);

        report(Status.CRITICAL, 1);
        var critical = problem().orElseThrow();
        assertThat(critical.critical()).isTrue();
        assertThat(critical.message()).contains("1 of 100 inodes");
        assertThat(critical.title()).isEqualTo(low.title());

        report(Status.OK, 90);
        assertThat(problem()).isEmpty();
    }

    @Test
    void shouldLimitTheEntriesOfAnAccount() {
        var kinds = new TreeMap<String, Long>();
        IntStream.range(0, 99).forEach(i -> kinds.put("kind" + i, 1L));
        var disk = new DiskAccount.FileSystem("data", Status.OK, 0, 0, 0, 0);

        var account =
                new DiskAccount(true, Optional.empty(), Collections.nCopies(99, disk), kinds, List.of(), List.of());

        assertThat(account.fileSystems()).hasSize(DiskAccount.ENTRIES_MAX);
        assertThat(account.usedBytes()).hasSize(DiskAccount.ENTRIES_MAX);
    }

    @Test
    void shouldShowLeftDataOnlyToThoseWhoSeeItsTasks() {
        var left = new DiskAccount.LeftData(
                new FrameworkId("f"), new Role("shop"), "/db", "/data", "volume-1", Instant.EPOCH, true);
        var account = new DiskAccount(
                false, Optional.empty(), List.of(), new TreeMap<>(), List.of(), Collections.nCopies(999, left));
        scene.submit(new Command.AgentMeasuredDisk(agent.id(), agent.session(), account));
        var live = scene.state().agent(agent.id()).orElseThrow();
        var nothing = (Sight) Proxy.newProxyInstance(
                Sight.class.getClassLoader(), new Class<?>[] {Sight.class}, (sight, method, arguments) -> false);

        assertThat(LeftDataProblems.of(live, new Viewer(scene.state(), Sight.ALL)))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.title()).startsWith("Service '/db' has left data on agent");
                    assertThat(problem.message())
                            .contains("'/data'", "'volume-1' until 1970-01-01T00:00:00Z", "246 more");
                });
        assertThat(LeftDataProblems.of(live, new Viewer(scene.state(), nothing)))
                .isEmpty();
    }

    private void report(Status status, long freeInodes) {
        var disk = new DiskAccount.FileSystem("docker", status, 100 << 20, 8 << 20, 100, freeInodes);
        scene.submit(new Command.AgentMeasuredDisk(
                agent.id(),
                agent.session(),
                new DiskAccount(false, Optional.empty(), List.of(disk), new TreeMap<>(), List.of(), List.of())));
    }

    private Optional<Problem> problem() {
        return DiskProblems.of(scene.state().agent(agent.id()).orElseThrow());
    }
}
