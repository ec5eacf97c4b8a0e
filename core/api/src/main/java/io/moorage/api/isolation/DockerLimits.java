package io.moorage.api.isolation;

import io.moorage.api.ContainerInfo.Parameter;
import io.moorage.api.DockerOptions;
import io.moorage.api.Experimental;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/**
 * The limits that Docker parameters set. They can lower a task's own limits but never raise them. The parameters must be
 * valid according to {@link DockerOptions#problem}.
 */
@Experimental
public final class DockerLimits {
    /** The options that set a limit. */
    public static final Set<String> OPTIONS = Set.of("cpu-shares", "cpus", "memory");

    /** The kernel's minimum CPU weight. */
    private static final long CPU_SHARES_MIN = 2;

    /** The kernel's minimum quota is 1 ms of every 100 ms. */
    private static final long CPU_THOUSANDTHS_MIN = 10;

    private DockerLimits() {}

    public static Limits of(List<Parameter> parameters) {
        return new Limits(
                read(parameters, "cpu-shares", shares -> Math.max(CPU_SHARES_MIN, Long.parseLong(shares))),
                read(parameters, "memory", DockerOptions::bytes),
                OptionalLong.empty(),
                read(
                        parameters,
                        "cpus",
                        cpus -> Math.max(
                                CPU_THOUSANDTHS_MIN,
                                new BigDecimal(cpus).movePointRight(3).longValue())));
    }

    /** Returns an error message without a final period if a parameter exceeds the task's own limits. */
    public static Optional<String> excess(Parameter parameter, Limits own) {
        var wanted = of(List.of(parameter));
        return excess(wanted.memBytes(), own.memBytes(), "bytes; raise 'mem'")
                .or(() -> excess(wanted.cpuShares(), own.cpuShares(), "shares; raise 'cpus'"))
                .or(() ->
                        excess(wanted.cpuThousandths(), own.cpuThousandths(), "thousandths of a CPU; raise that limit"))
                .map(limit -> "Docker parameter '%s' is %s, above the task's limit of %s instead"
                        .formatted(parameter.key(), parameter.value(), limit));
    }

    private static Optional<String> excess(OptionalLong wanted, OptionalLong own, String unitAndFix) {
        return wanted.isPresent() && own.isPresent() && wanted.getAsLong() > own.getAsLong()
                ? Optional.of(own.getAsLong() + " " + unitAndFix)
                : Optional.empty();
    }

    private static OptionalLong read(List<Parameter> parameters, String option, Function<String, Long> parser) {
        return DockerOptions.value(parameters, option)
                .map(parser)
                .map(OptionalLong::of)
                .orElse(OptionalLong.empty());
    }
}
