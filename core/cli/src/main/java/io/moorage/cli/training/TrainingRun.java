package io.moorage.cli.training;

import io.moorage.cli.Moor;
import io.moorage.cli.ShortPath;
import io.moorage.cli.client.Credential;
import io.moorage.cli.client.CurrentMaster;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.trust.MasterTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs the common commands against a {@link StandInMaster}, while the JVM records their classes and call sites. */
public final class TrainingRun {
    private static final List<String> COMMANDS = List.of(
            "ps",
            "ps --tasks",
            "run FILE",
            "run NATIVE",
            "describe web",
            "logs web",
            "scale web 1",
            "agents",
            "batch run -- true",
            "batch run --workdir DIR -- true");

    private static final List<String> SHORT_COMMANDS = List.of("ps", "describe web", "explain web -o json", "logs web");

    private TrainingRun() {}

    /** Takes the name of the cache, {@code client} or {@code short}, and the URLs of the stand-in. */
    public static void main(String[] args) throws IOException {
        var invocation = Invocation.ofThisProcess();
        boolean shortPath = args[0].equals("short");
        if (shortPath) {
            MasterTransport.preferBareSockets();
        }
        var failed = run(invocation, shortPath, List.of(args).subList(1, args.length));
        if (!failed.isEmpty()) {
            throw new IllegalStateException("Commands failed: " + failed);
        }
        // The start and the exit of a command have classes of their own. The cache counts as used, because it is not
        // empty.
        System.setProperty(
                "moorage.cache.client", invocation.home().resolve("web.yaml").toString());
        if (shortPath) {
            ShortPath.main(new String[] {"ps"});
        } else {
            Moor.main(new String[] {"agents"});
        }
    }

    /** Returns the commands that failed. */
    static List<String> run(Invocation invocation, boolean shortPath, List<String> urls) throws IOException {
        var file = Files.writeString(invocation.home().resolve("web.yaml"), "id: web\ncmd: sleep 60\ncpus: 0.2\n");
        var directory = Files.createDirectories(invocation.home().resolve("workdir"));
        Files.writeString(directory.resolve(".gitignore"), "*.log\n");
        var current = Files.writeString(
                invocation.home().resolve("native.yaml"),
                "moorage: 1\nkind: service\nid: web\ncommand: sleep 60\nport: 80\nmem: 64MiB\n");
        var paths = Map.of("NATIVE", current.toString(), "FILE", file.toString(), "DIR", directory.toString());
        var failed = Stream.<String>builder();
        for (var url : urls) {
            var address = MasterAddress.parse(url, "the training run");
            new CurrentMaster(address, invocation.home()).write(invocation);
            Credential.save(new MasterClient(address, "the training run"), "training", invocation);
            for (var command : Stream.concat(
                            (shortPath ? SHORT_COMMANDS : COMMANDS).stream(), Stream.of("ps -m " + url))
                    .toList()) {
                var words = Stream.of(command.split(" "))
                        .map(word -> paths.getOrDefault(word, word))
                        .toArray(String[]::new);
                if ((shortPath ? ShortPath.run(invocation, words) : Moor.run(invocation, words)) != 0) {
                    failed.add(command);
                }
            }
        }
        return failed.build().toList();
    }
}
