package io.moorage.cli.migration.cutover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.Terminal;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.migration.ImportVerb;
import io.moorage.cli.migration.plan.Item.Change;
import io.moorage.cli.migration.plan.JobSpec;
import io.moorage.cli.migration.plan.WorkloadPlan;
import io.moorage.cli.migration.source.Api;
import io.moorage.cli.migration.source.Inventory;
import io.moorage.testing.Await;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The behavior of Chronos that a second Moorage does not have. */
class JobMoveTest {
    private static final String NEXT = "R/2026-11-22T13:00:00.000Z/PT1H";
    private static final String STALE = "R/2026-11-22T09:00:00.000Z/PT1H";
    private static final List<Instant> UPCOMING =
            List.of(Terminal.NOW.plusSeconds(3600), Terminal.NOW.plusSeconds(7200));

    private final ByteArrayOutputStream warnings = new ByteArrayOutputStream();
    private final Scheduler old = new Scheduler("/scheduler");
    private final Scheduler here = new Scheduler("/v1/scheduler");

    /** A scheduler with one job. */
    private static final class Scheduler implements Api {
        final String prefix;
        ObjectNode job = Json.object();
        Supplier<String> state = () -> "idle";

        Scheduler(String prefix) {
            this.prefix = prefix;
        }

        @Override
        public String address() {
            return prefix;
        }

        @Override
        public Answer send(String method, String path, Optional<JsonNode> body) {
            if (!path.startsWith(prefix)) {
                return new Answer(path, 404, Json.object(), "");
            }
            var text = switch (path.substring(prefix.length())) {
                case "/jobs" -> "[" + job + "]";
                case "/graph/csv" -> "node,a,success," + state.get();
                case "/definition/a" -> "{\"definition\": " + job + "}";
                case "/dry-run" -> "{\"nextSlots\": [\"%s\", \"%s\"]}".formatted(UPCOMING.get(0), UPCOMING.get(1));
                default -> {
                    job = (ObjectNode) body.orElseThrow();
                    yield "";
                }
            };
            return new Answer(path, 200, Json.read(text), text);
        }
    }

    private void importJob(String schedule, boolean disabled) {
        old.job
                .put("name", "a")
                .put("schedule", schedule)
                .put("disabled", disabled)
                .put("successCount", 7);
        var inventory = new Inventory();
        inventory.readChronos(old);
        var item = new WorkloadPlan(inventory, new Inventory()).jobs("old").getFirst();
        here.job = ((Change.Job) item.change().orElseThrow()).definition();
    }

    @Test
    void shouldDisableAJobAgainThatAFailedRunEnabled() throws InterruptedException {
        importJob(NEXT, false);
        var failed = new AtomicBoolean();
        old.state = () -> {
            assertThat(new JobSpec(here.job).enabled()).isFalse();
            if (!new JobSpec(old.job).enabled() && !failed.getAndSet(true)) {
                old.job.put("disabled", false);
            }
            return "idle";
        };

        move(Direction.cutover);

        assertThat(failed).isTrue();
        assertThat(enabled()).containsExactly(false, true);
        assertThat(old.job.path("successCount").asInt()).isEqualTo(7);
        assertThat(warnings.size()).isZero();
    }

    @Test
    void shouldLeaveABusyJobEnabledUntilItsOperatorDisablesIt() throws InterruptedException {
        importJob(STALE, false);
        old.state = () -> "1 running";
        assertThatThrownBy(() -> move(Direction.cutover, Duration.ZERO)).isInstanceOf(FailedException.class);
        assertThat(enabled()).containsExactly(true, false);

        old.job.put("disabled", true);
        old.state = () -> "idle";
        move(Direction.cutover);

        assertThat(enabled()).containsExactly(false, true);
        assertThat(warnings.toString(StandardCharsets.UTF_8)).contains("--backfill 2026-11-22T09:00:00Z");
    }

    @Test
    void shouldKeepAJobSuspendedThatWasDisabledAfterTheImport() throws InterruptedException {
        importJob(NEXT, false);
        old.job.put("disabled", true);

        move(Direction.cutover);
        move(Direction.undo);

        assertThat(enabled()).containsExactly(false, false);
    }

    @ParameterizedTest
    @CsvSource({STALE + "," + NEXT, NEXT + "," + STALE})
    void shouldNotReturnAJobWithAStartThatHasRun(String there, String ours) throws InterruptedException {
        importJob(there, true);
        here.job = (ObjectNode)
                new JobSpec(here.job).withSchedule(ours).withMoving(true).json();

        move(Direction.undo);

        assertThat(old.job.path("schedule").asText()).isEqualTo(NEXT);
        assertThat(enabled()).containsExactly(true, false);
        assertThat(new JobSpec(here.job).moving()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        NEXT + ", 0, '', ''",
        NEXT + ", 3595, '', about to run",
        STALE + ", 0, '', about to run",
        "R/2026-11-22T14:00:00Z/PT1H, 3595, '', about to run",
        "R/2026-11-22T14:00:00Z/PT1H, 0, 2026-11-22T13:00:02.000Z, has run ahead"
    })
    void shouldWaitForASlotThatIsNearOverdueOrRanEarly(String schedule, int seconds, String lastSuccess, String cause) {
        var job = new JobSpec(Json.object().put("schedule", schedule).put("lastSuccess", lastSuccess));

        var obstacle = JobHandover.tooEarly(job, UPCOMING, Terminal.NOW.plusSeconds(seconds));

        assertThat(obstacle.isEmpty()).isEqualTo(cause.isEmpty());
        assertThat(obstacle.orElse("")).contains(cause);
    }

    private List<Boolean> enabled() {
        return List.of(new JobSpec(old.job).enabled(), new JobSpec(here.job).enabled());
    }

    private void move(Direction direction) throws InterruptedException {
        move(direction, Await.TIMEOUT);
    }

    private void move(Direction direction, Duration timeout) throws InterruptedException {
        var out = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
        var err = new PrintStream(warnings, true, StandardCharsets.UTF_8);
        var verb = new ImportVerb(new Invocation(out, err, Map.of(), Path.of(""), () -> Terminal.NOW, List.of()));
        new JobMove(new Move(verb, direction, timeout), old, here).run("a");
    }
}
