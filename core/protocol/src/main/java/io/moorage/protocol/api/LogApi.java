package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Permission.READ;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The search in the logs of tasks. */
public final class LogApi {
    public static final int MATCHES_MAX = 1_000;

    public static final Operation<Empty, LogMatches> SEARCH_LOGS = Operation.get(
                    "/logs", READ, "Search the logs of running and past tasks")
            .needs(LEADER)
            .with(
                    Parameter.text("pattern", "A regular expression in RE2's syntax. Colors in the logs are ignored.")
                            .required(),
                    Parameter.flag("ignoreCase", ""),
                    Parameter.text(
                            "workload",
                            "A workload ID. Without it, `owner` or `task`, all tasks that the caller may see are searched."),
                    ListApi.OWNER,
                    Parameter.text("kind", "The ID of a scheduler plugin, or `mesos` for external frameworks."),
                    Parameter.text("task", "A task ID, its short form, or the start of either."),
                    Parameter.text("stream", "Both by default.").oneOf("stdout", "stderr"),
                    Parameter.text("since", "An age (90m, 24h, 7d), a UTC date or an ISO time."),
                    Parameter.integer("limit", "").with("default", MATCHES_MAX).with("maximum", MATCHES_MAX),
                    Parameter.text("cursor", "The value of `stopped.cursor` in the previous response."))
            .returns(
                    200,
                    "The newest task first, and each log from its start. A request stops after 256 MiB or 15 seconds.",
                    LogMatches.class);

    public record LogMatches(
            List<LogMatch> matches,
            long searchedBytes,
            @Field("What could not be searched, and why.") List<String> warnings,
            @Field("Present if the search reached a limit.") Optional<LogSearchStop> stopped) {}

    public record LogMatch(
            String frameworkId,
            String agentId,
            String taskId,
            @Field("The path in the sandbox.") String file,
            @Field("Of the line's first byte.") long offset,

            @Field("Without control characters. A long line is cut to the 2,000 characters around the match.")
            String line,

            @Field("Absent if the agent did not record it.") Optional<Instant> time,

            @Field("The line may be this much older than its time.")
            Optional<Duration> precisionSeconds) {}

    public record LogSearchStop(
            @Field("matches, bytes, time or warnings.") String limit,
            String taskId,
            String file,
            long offset,

            @Field("The older tasks that are still to be searched.")
            int tasksLeft,

            String cursor) {}

    private LogApi() {}
}
