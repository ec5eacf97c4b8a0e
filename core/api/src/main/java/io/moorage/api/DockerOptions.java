package io.moorage.api;

import io.moorage.api.ContainerInfo.Parameter;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The options of {@code docker run} that a task can have as Docker parameters. Frameworks, the launch policy and agents
 * share this list.
 *
 * <p>{@code network} replaces the host's or the bridge network, but discovery still lists the agent's address, so a
 * service that sets it needs bridge mode and port mappings.
 */
@Experimental
public final class DockerOptions {
    /** The values of {@code network} that do not name a network. */
    public static final Set<String> NETWORK_MODES = Set.of("host", "bridge", "none", "default");

    /**
     * With this label set to {@code true}, a container's {@code /dev/shm} is as large as its memory, unless it has the option
     * {@code shm-size} or {@code ipc}. Unlike an option, it needs no grant.
     */
    public static final String LARGE_SHM_LABEL = "moorage.shm.large";

    private static final String NAME = "[A-Za-z0-9][A-Za-z0-9_.-]{0,127}";
    private static final String SIZE = "(?i)\\d{1,18}(\\.\\d{1,9})?([kmgt]i?)?b?";
    private static final String SIZE_UNITS = "bkmgt";
    private static final String NOT_ZERO = "(?=.*[1-9])";
    private static final String PORT = "([1-9]\\d{0,3}|[1-5]\\d{4}|6[0-4]\\d{3}|65[0-4]\\d{2}|655[0-2]\\d|6553[0-5])";
    private static final String LOG_DRIVERS =
            "none|local|json-file|journald|syslog|gelf|fluentd|awslogs|gcplogs|splunk|loki";

    private static final Map<String, String> ALIASES =
            Map.of("net", "network", "net-alias", "network-alias", "dns-opt", "dns-option");

    private static final Map<String, Syntax> SYNTAX = byOption(
            new Syntax("entrypoint hostname stop-signal user workdir", ".*", "text"),
            new Syntax(
                    "cgroup-parent dns dns-option dns-search domainname group-add ip ip6 ipc link mac-address",
                    "\\S+",
                    "a word"),
            new Syntax("network-alias pid runtime userns uts volume-driver volumes-from", "\\S+", "a word"),
            new Syntax("mount security-opt", ".+", "text"),
            new Syntax("init interactive oom-kill-disable privileged read-only", "true|false|", "true or false"),
            new Syntax("env log-opt sysctl", "[^=]+=.*", "NAME=VALUE"),
            new Syntax("label", "(?!moorage\\.)[^=].*", "NAME=VALUE without the agent's prefix 'moorage.'"),
            new Syntax(
                    "blkio-weight cpu-period cpu-quota memory-swappiness oom-score-adj pids-limit",
                    "-?\\d{1,9}",
                    "an integer"),
            new Syntax("memory-reservation shm-size", SIZE, "a size such as 64m"),
            new Syntax("memory", NOT_ZERO + SIZE, "a size such as 64m, other than 0"),
            new Syntax("cpu-shares", "[1-9]\\d{0,8}", "a positive integer"),
            new Syntax("cpus", NOT_ZERO + "\\d{0,5}(\\.\\d{1,3})?", "a positive number with at most 3 decimals"),
            new Syntax("expose", PORT + "(/(tcp|udp|sctp))?", "one PORT[/PROTOCOL]"),
            new Syntax("publish-all", "false", "false, because host ports must be allocated; use port mappings"),
            new Syntax("memory-swap", "-1|" + SIZE, "a size such as 64m, or -1"),
            new Syntax("cpuset-cpus cpuset-mems", "[\\d,-]+", "a list such as 0-2,4"),
            new Syntax("cap-add cap-drop", "[A-Za-z_]+", "a capability such as NET_ADMIN"),
            new Syntax("name network", NAME, "a name of letters, digits, '_', '.' and '-'"),
            new Syntax("add-host", "[^:]+:.+", "HOST:ADDRESS"),
            new Syntax("device", "/[^:]+(:/[^:]+)?(:[rwm]{1,3})?", "/HOST_PATH[:/PATH][:rwm]"),
            new Syntax("volume", "/[^:]+|[^:]+:/[^:]*(:[A-Za-z,]+)?", "[SOURCE:]/PATH[:MODE]"),
            new Syntax("tmpfs", "/.*", "/PATH[:OPTIONS]"),
            new Syntax("ulimit", "\\w+([=:]-?\\d{1,19}){1,2}", "NAME=SOFT:HARD"),
            new Syntax("log-driver", LOG_DRIVERS, "one of " + LOG_DRIVERS.replace("|", ", ")),
            new Syntax("restart", "no", "no, because the framework restarts tasks"),
            new Syntax("rm", "true|", "true, because the agent always removes containers"));

    private static final Set<String> PRIVILEGED = Set.of("""
        blkio-weight cap-add cgroup-parent cpu-period cpu-quota cpuset-cpus cpuset-mems device group-add ipc link
        memory-swap oom-kill-disable oom-score-adj pid pids-limit privileged runtime security-opt sysctl userns uts
        volume volume-driver volumes-from""".split("\\s", -1));

    private static final Map<String, String> REPLACEMENTS = Map.of(
            "gpus",
            "'gpus'",
            "publish",
            "port mappings, which allocate the host port,",
            "env-file",
            "variables or secrets",
            "health-cmd",
            "health checks",
            "stop-timeout",
            "kill grace period");

    private record Syntax(String options, Pattern values, String expected) {
        Syntax(String options, String values, String expected) {
            this(options, Pattern.compile(values, Pattern.DOTALL), expected);
        }
    }

    private DockerOptions() {}

    /** Returns the supported options, without their aliases. */
    public static Set<String> names() {
        return SYNTAX.keySet();
    }

    /** Returns the option that a parameter sets: {@code network} for the key {@code net}. */
    public static String name(Parameter parameter) {
        return ALIASES.getOrDefault(parameter.key(), parameter.key());
    }

    /** Returns the last value of an option, which overrides the others. */
    public static Optional<String> value(List<Parameter> parameters, String option) {
        return parameters.stream()
                .filter(parameter -> name(parameter).equals(option))
                .map(Parameter::value)
                .reduce((earlier, later) -> later);
    }

    /** Returns whether a parameter can reach the host or other containers, or lift the task's resource limits. */
    public static boolean privileged(Parameter parameter) {
        return PRIVILEGED.contains(name(parameter));
    }

    /** Returns whether a container is privileged. The parameter {@code privileged} overrides the field. */
    public static boolean isPrivileged(ContainerInfo container) {
        return value(container.parameters(), "privileged")
                .map(value -> !value.equals("false"))
                .orElse(container.privileged());
    }

    /** Returns why agents cannot apply a parameter, without a final period. */
    public static Optional<String> problem(Parameter parameter) {
        var syntax = SYNTAX.get(name(parameter));
        if (syntax == null) {
            var replacement = REPLACEMENTS.get(parameter.key());
            return Optional.of("Docker parameter '%.60s' is not supported; %s"
                    .formatted(
                            parameter.key(),
                            replacement == null
                                    ? "see docs/workloads/tasks.md"
                                    : "set the task's " + replacement + " instead"));
        }
        return syntax.values().matcher(parameter.value()).matches()
                ? Optional.empty()
                : Optional.of("Docker parameter '%s' has invalid value '%.60s'; expected %s"
                        .formatted(parameter.key(), parameter.value(), syntax.expected()));
    }

    /** Returns the number of bytes in a valid size, such as {@code 64m}. */
    public static long bytes(String size) {
        var parts = (size.toLowerCase(Locale.ROOT) + "b").split("(?=[a-z])", -1);
        long unit = 1L << (10 * SIZE_UNITS.indexOf(parts[1]));
        return new BigDecimal(parts[0])
                .multiply(BigDecimal.valueOf(unit))
                .min(BigDecimal.valueOf(Long.MAX_VALUE))
                .longValue();
    }

    private static Map<String, Syntax> byOption(Syntax... table) {
        var index = new HashMap<String, Syntax>();
        for (var syntax : table) {
            for (var option : syntax.options().split(" ", -1)) {
                index.put(option, syntax);
            }
        }
        return Map.copyOf(index);
    }
}
