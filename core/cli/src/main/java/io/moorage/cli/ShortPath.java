package io.moorage.cli;

import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.WarmUp;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.ExplainVerb;
import io.moorage.cli.tasks.LogsVerb;
import io.moorage.cli.workload.DescribeVerb;
import io.moorage.cli.workload.PsVerb;
import io.moorage.trust.MasterTransport;
import java.util.Optional;

/**
 * Runs the usual forms of {@code ps}, {@code describe}, {@code explain} and {@code logs} without picocli and the other commands. The
 * launcher gives it a small cache of its own, because a JVM loads every class of its cache as it starts.
 */
public final class ShortPath {
    private ShortPath() {}

    public static void main(String[] args) {
        var invocation = Invocation.ofThisProcess();
        WarmUp.start(invocation, false);
        MasterTransport.preferBareSockets();
        int code = run(invocation, args);
        ClientCache.ofThisProcess()
                .ifPresent(cache -> cache.createUnlessUsed(invocation.clock().instant()));
        // An exit looks for a logger in every jar, which takes a quarter of the command's time.
        if (code != 0) {
            System.exit(code);
        }
    }

    /** Runs one command line in this process, and returns its exit code. */
    public static int run(Invocation invocation, String... args) {
        var verb = parse(invocation.withArguments(args), args);
        if (verb.isEmpty()) {
            return Moor.run(invocation, args);
        }
        try {
            return verb.get().call();
        } catch (InterruptedException | RuntimeException broken) {
            return Moor.bug(broken, invocation);
        }
    }

    /** Returns nothing for a command line that needs picocli, which includes every wrong one. */
    static Optional<Verb> parse(Invocation invocation, String... args) {
        String id = null;
        String master = null;
        boolean json = false;
        for (int i = 1; i < args.length; i++) {
            var next = i + 1 < args.length ? args[i + 1] : "-";
            if ((args[i].equals("-m") || args[i].equals("--master")) && master == null && isPlain(next)) {
                master = args[++i];
            } else if (args[i].equals("-o") && !json && next.equals("json")) {
                json = true;
                i++;
            } else if (id == null && isPlain(args[i])) {
                id = args[i];
            } else {
                return Optional.empty();
            }
        }
        AskingVerb verb = switch (args.length == 0 ? "" : args[0]) {
            case "ps" -> id == null ? new PsVerb(invocation) : null;
            case "describe" -> id == null ? null : new DescribeVerb(invocation, id);
            case "explain" -> id == null ? null : new ExplainVerb(invocation, id);
            case "logs" -> id == null ? null : new LogsVerb(invocation, id);
            default -> null;
        };
        if (verb != null && master != null) {
            verb.useMaster(master);
        }
        if (verb != null && json) {
            verb.useJson();
        }
        return Optional.ofNullable(verb);
    }

    /** The last character replaces bytes that the JVM could not decode. */
    private static boolean isPlain(String word) {
        return !word.startsWith("-") && !word.startsWith("@") && !word.contains("\uFFFD");
    }
}
