package io.moorage.batch.model;

import io.moorage.api.Role;
import io.moorage.api.WorkloadIds;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.spec.TaskSpec;
import io.moorage.workload.spec.UnreachablePolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What a user wants to have run, with every default filled in.
 *
 * @param concurrency how many of its tasks may be under way at once
 * @param spec the specification of every task, except for its command
 * @param timeoutSeconds how long one try may take, from its launch; absent means for ever
 * @param after jobs that must have succeeded before any of its tasks is launched
 * @param forgetAfterSeconds how long after its end it is forgotten by itself; absent means never
 * @param priority jobs with a higher value are launched before the other jobs of their role
 * @param gang whether all tasks start, fail and restart together
 * @param step present if the job is a step of a workflow
 */
public record JobDefinition(
        String id,
        Work work,
        int concurrency,
        TaskSpec spec,
        Optional<Integer> timeoutSeconds,
        RetryPolicy retry,

        List<String> after,
        Optional<Integer> forgetAfterSeconds,
        int priority,
        boolean gang,
        UnreachablePolicy unreachable,
        JobOptions options,
        Optional<Step> step) {
    /** The task id is this and at most 30 characters more. It has no dot, so that the task id can be taken apart. */
    public static final int ID_LENGTH_MAX = 64;

    /** The words that follow an ID in the routes, so that a path cannot end with them. */
    public static final Set<String> ROUTES = Set.of("lease", "results", "retry", "runs", "status", "stop", "tasks");

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,63}");
    private static final Pattern STEP_SUFFIX = Pattern.compile("(?<=[a-z0-9])--" + NAME.pattern() + "\\z");

    public JobDefinition {

        after = List.copyOf(after);
    }

    /** Returns whether a text can name a step, or a job outside any group. */
    static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    /** Returns an error message, unless a job or step can have this ID. */
    static Optional<String> idProblem(String id) {
        int slash = id.lastIndexOf('/');
        if (slash < 0 || id.length() > ID_LENGTH_MAX) {
            return isName(id)
                    ? Optional.empty()
                    : Optional.of(
                            "Use 1 to %d ASCII letters, digits, dashes and underscores, starting with a letter or digit, or a path such as shop/nightly of that length."
                                    .formatted(ID_LENGTH_MAX));
        }
        var last = id.substring(slash + 1);
        return ROUTES.contains(last)
                ? Optional.of("The last segment '%s' is reserved. Choose another name.".formatted(last))
                : WorkloadIds.problem(STEP_SUFFIX.matcher(id).replaceFirst(""), ID_LENGTH_MAX);
    }

    /** Returns whether this is the run of a schedule, which reports its result. Only such a run has a scheduled time. */
    public boolean scheduled() {
        return spec.env().containsKey("MOORAGE_RUN_TIME");
    }

    /** Returns whether this is the run of a schedule of one task. Only such a run is given its schedule's name. */
    public boolean scheduledAlone() {
        return scheduled() && spec.env().containsKey("MOORAGE_JOB");
    }

    /** What the tasks do; each command goes to {@code /bin/sh -c}. */
    public sealed interface Work {
        IndexRange range();

        String command(int ordinal);

        /** Returns a task's matrix parameters. */
        default Map<String, String> parameters(int ordinal) {
            return Map.of();
        }

        /** The command of a workflow step that has no array. */
        record Single(String command) implements Work {
            @Override
            public IndexRange range() {
                return IndexRange.ofCount(1);
            }

            @Override
            public String command(int ordinal) {
                return command;
            }
        }

        /** One command for each combination of parameters. */
        record Combinations(String command, Matrix matrix) implements Work {
            @Override
            public IndexRange range() {
                return IndexRange.ofCount(matrix.size());
            }

            @Override
            public String command(int ordinal) {
                return command;
            }

            @Override
            public Map<String, String> parameters(int ordinal) {
                return matrix.combination(ordinal);
            }
        }

        /** One command for all, which tells them apart by {@code MOORAGE_INDEX}. */
        record Indexed(String command, IndexRange range) implements Work {
            @Override
            public String command(int ordinal) {
                return command;
            }
        }

        /** One command each, indexed from 0. */
        record Listed(List<String> commands) implements Work {
            public Listed {
                commands = List.copyOf(commands);
            }

            @Override
            public IndexRange range() {
                return IndexRange.ofCount(commands.size());
            }

            @Override
            public String command(int ordinal) {
                return commands.get(ordinal);
            }
        }
    }

    public RoleClaim claim() {
        return spec.claim();
    }

    public Role role() {
        return claim().role();
    }

    /** Returns the paths that each task archives. Those of a step are stored with its place in the workflow. */
    public List<String> outputs() {
        return step.map(Step::outputs).orElse(spec.options().outputs());
    }

    /** Returns whether a task archives its outputs. */
    public boolean savesOutputs(int ordinal) {
        return options.partialOutputs() || needsAllOutputs(ordinal);
    }

    /** Returns whether a task fails if an output is missing. */
    public boolean needsAllOutputs(int ordinal) {
        return options.outputsFrom()
                .map(index -> index == work.range().index(ordinal))
                .orElse(true);
    }

    public boolean reuse() {
        return options.reuse();
    }

    /** Returns how long a task can hold its resources. A slot has no such limit, because it runs many indexes. */
    public Optional<Duration> taskTimeLimit() {
        return timeoutSeconds.filter(any -> !reuse()).map(Duration::ofSeconds);
    }

    public int tasks() {
        return work.range().count();
    }

    public JobDefinition withSpec(TaskSpec changed) {
        return with(concurrency, changed, options);
    }

    public JobDefinition withoutTorchVariables() {
        return with(concurrency, spec, options.withoutTorchVariables());
    }

    JobDefinition withConcurrencyAtMost(int max) {
        return with(Math.min(concurrency, max), spec, options);
    }

    private JobDefinition with(int newConcurrency, TaskSpec newSpec, JobOptions newOptions) {
        return new JobDefinition(
                id,
                work,
                newConcurrency,
                newSpec,
                timeoutSeconds,
                retry,
                after,
                forgetAfterSeconds,
                priority,
                gang,
                unreachable,
                newOptions,
                step);
    }
}
