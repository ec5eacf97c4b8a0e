package io.moorage.server.mesos;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.server.mesos.MesosFlag.Fate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Turns what a start script of a Mesos cluster says into flags of ours: {@code --flag=value}, {@code --flag value}, {@code --flag} and
 * {@code --no-flag} of switches, and variables {@code MESOS_FLAG}, over which the command line wins. What is no flag of Mesos' stays as it is.
 */
public final class MesosArguments {
    private static final String VARIABLE = "MESOS_";
    private static final String LOOPBACK = "127.0.0.1";
    private static final Map<String, String> PORTS = Map.of("master", "5050", "agent", "5051");

    private final String verb;
    private final MesosFlags flags;
    private final Invocation invocation;
    /** By the newest name of a flag. */
    private final Map<String, String> said = new LinkedHashMap<>();

    private final List<String> ours = new ArrayList<>();

    private MesosArguments(String verb, Invocation invocation) {
        this.verb = verb;
        this.flags = MesosFlags.of(verb);
        this.invocation = invocation;
    }

    /**
     * The same command line, all in flags of ours; what means nothing here is told on standard error.
     *
     * @param arguments the verb first
     * @throws FailedException if a flag asks for what there is not
     */
    public static String[] translate(Invocation invocation, String... arguments) {
        var translation = new MesosArguments(arguments[0], invocation);
        translation.ours.add(arguments[0]);
        translation.read(List.of(arguments).subList(1, arguments.length));
        translation.readVariables();
        translation.take();
        return translation.ours.toArray(new String[0]);
    }

    private void read(List<String> arguments) {
        for (int i = 0; i < arguments.size(); i++) {
            var argument = arguments.get(i);
            int equals = argument.indexOf('=');
            var name = argument.substring(0, equals < 0 ? argument.length() : equals);
            var bare = name.startsWith("--") ? name.substring(2) : "";
            var flag = flags.find(bare);
            var negated = bare.startsWith("no-") ? flags.find(bare.substring(3)).filter(MesosFlag::isSwitch) : flag;
            if (flag.isEmpty() && negated.isPresent()) {
                say(negated.get(), "false");
            } else if (flag.isEmpty()) {
                refuseUnknown(bare);
                ours.add(argument);
            } else if (equals >= 0) {
                say(flag.get(), argument.substring(equals + 1));
            } else if (flag.get().isSwitch() && !follows(arguments, i, Set.of("true", "false"))) {
                say(flag.get(), "true");
            } else if (i + 1 < arguments.size()) {
                i++;
                say(flag.get(), arguments.get(i));
            } else {
                ours.add(argument);
            }
        }
    }

    private static boolean follows(List<String> arguments, int at, Set<String> values) {
        return at + 1 < arguments.size() && values.contains(arguments.get(at + 1));
    }

    /** All of Mesos' flags of more than one word have an underscore, and none of ours has. */
    private void refuseUnknown(String name) {
        if (name.indexOf('_') > 0) {
            throw FailedException.usage(
                    "'moor %s' has no flag '--%s'.".formatted(verb, name),
                    "It is neither a Moorage flag nor a recognized Mesos flag.",
                    "Remove the flag. See docs/reference/generated/mesos-flags.md for the Mesos flags.");
        }
    }

    private void say(MesosFlag flag, String value) {
        if (said.put(flag.name(), value) != null) {
            throw FailedException.usage(
                    "--%s was given twice.".formatted(flag.name()),
                    "The flag can be set only once.",
                    "Remove the duplicate.");
        }
    }

    private void readVariables() {
        for (var flag : flags.all()) {
            for (var name : flag.names()) {
                invocation
                        .variable(VARIABLE + name.toUpperCase(Locale.ROOT))
                        .filter(value -> !said.containsKey(flag.name()) && !saidAsOurs(flag))
                        .ifPresent(value -> said.put(flag.name(), value));
            }
        }
    }

    private boolean saidAsOurs(MesosFlag flag) {
        return flag.fate() instanceof Fate.Taken taken && isOurs(taken.flag());
    }

    private boolean isOurs(String flag) {
        return ours.stream().anyMatch(argument -> argument.equals(flag) || argument.startsWith(flag + "="));
    }

    private void take() {
        if (said.getOrDefault("isolation", "").contains("docker/runtime")) {
            // With that isolator, Mesos' own containerizer runs images.
            said.computeIfPresent("containerizers", (name, value) -> value + ",docker");
        }
        said.forEach((name, value) -> {
            var flag = flags.find(name).orElseThrow();
            take(flag, plain(flag, value));
        });
        listen();
    }

    /** Of a switch Mesos also reads numbers. */
    private static String plain(MesosFlag flag, String value) {
        return !flag.isSwitch() ? value : value.equals("1") ? "true" : value.equals("0") ? "false" : value;
    }

    private void take(MesosFlag flag, String value) {
        switch (flag.fate()) {
            case Fate.Taken taken -> {
                var read = read(flag, taken.value(), value);
                if (!taken.partly()) {
                    ours.add(taken.flag() + "=" + read);
                }
            }
            case Fate.Only only -> {
                if (!Set.copyOf(only.values()).containsAll(List.of(value.split("\\s*,\\s*", -1)))) {
                    throw refused(flag);
                }
            }
            case Fate.Idle idle -> invocation.err().printf("moor: ignoring --%s: %s.%n", flag.name(), flag.words());
            case Fate.Refused refused -> throw refused(flag);
        }
    }

    private static String read(MesosFlag flag, MesosValue kind, String value) {
        try {
            return kind.ours(kind.resolved(value));
        } catch (IllegalArgumentException malformed) {
            throw FailedException.usage(
                    "Invalid value for --%s: '%s'.".formatted(flag.name(), value),
                    sentence(String.valueOf(malformed.getMessage())),
                    "Fix the value or omit the flag.");
        }
    }

    private static String sentence(String words) {
        return Character.toUpperCase(words.charAt(0)) + words.substring(1) + ".";
    }

    private FailedException refused(MesosFlag flag) {
        var instead = flag.fate() instanceof Fate.Only only
                ? "Use %s, or omit the flag.".formatted(String.join(" or ", only.values()))
                : "Remove the flag and unset %s%s."
                        .formatted(VARIABLE, flag.name().toUpperCase(Locale.ROOT));
        return FailedException.usage(
                "'moor %s' does not support this use of --%s.".formatted(verb, flag.name()),
                sentence(flag.words()),
                instead);
    }

    /**
     * Mesos says in two flags where it listens. An agent's {@code --ip} is also ours, and says where ports of tasks are reached; that it listens there, too, is
     * meant by whoever names the port or, as every start script does, the work directory.
     */
    private void listen() {
        var ip = said.get("ip");
        var port = said.get("port");
        boolean agent = verb.equals("agent");
        if (agent && ip != null) {
            ours.add("--ip=" + ip);
        }
        boolean meant = port != null || (ip != null && (!agent || said.containsKey("work_dir")));
        if (meant && !isOurs("--http")) {
            ours.add("--http=%s:%s".formatted(ip == null ? LOOPBACK : ip, port == null ? PORTS.get(verb) : port));
        }
    }
}
