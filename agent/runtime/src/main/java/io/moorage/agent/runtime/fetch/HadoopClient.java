package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.HostUser;
import io.moorage.agent.runtime.account.AccountFiles;
import io.moorage.agent.runtime.account.RoleAccount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs the host's {@code hadoop} program. It never gets the task's variables, which could make it run the task's code
 * outside the task's container.
 *
 * <p>If the agent is killed, the program runs until it finishes.
 *
 * @param environment the agent's variables
 */
record HadoopClient(Optional<Path> home, Duration timeout, Map<String, String> environment) {
    /** The variables that other users get. The rest may hold the agent's credentials or identity. */
    private static final List<String> SHARED =
            List.of("PATH", "LANG", "JAVA_HOME", "HADOOP_HOME", "HADOOP_CONF_DIR", "HADOOP_CLASSPATH");

    /** Hadoop cannot log in a user that has no account. The client's arguments are passed on, never interpreted. */
    private static final String WITH_ACCOUNT = "mount -n --bind \"$0\" /etc/passwd && exec \"$@\"";

    /** What to do with a prepared run. */
    interface Use<T> {
        T of(SourceProgram program) throws IOException, InterruptedException;
    }

    /** Runs {@code hadoop fs} with the arguments. */
    <T> T fs(Optional<HostUser> user, List<String> arguments, Use<T> use) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(executable().toString(), "fs"));
        command.addAll(arguments);
        var builder = user.map(one -> one.process(command)).orElseGet(() -> new ProcessBuilder(command));
        environment.forEach((name, value) -> {
            if (user.isEmpty() || SHARED.contains(name)) {
                builder.environment().put(name, value);
            }
        });
        home.ifPresent(directory -> builder.environment().put("HADOOP_HOME", directory.toString()));
        var program = new SourceProgram("'hadoop fs %s'".formatted(arguments.getFirst()), builder, timeout);
        var account = RoleAccount.of(user.map(HostUser::name).orElse(""), AccountFiles.ofHost());
        if (account.isEmpty()) {
            return use.of(program);
        }
        var passwd = Files.createTempFile("moor-fetch", ".passwd");
        try {
            // The home is not the sandbox, because the client reads settings from there.
            Files.write(
                    passwd,
                    Objects.requireNonNull(account.get().files("/nonexistent").get(AccountFiles.PASSWD)));
            Files.setPosixFilePermissions(passwd, PosixFilePermissions.fromString("rw-r--r--"));
            builder.command()
                    .addAll(0, List.of("unshare", "--mount", "/bin/sh", "-c", WITH_ACCOUNT, passwd.toString()));
            return use.of(program);
        } finally {
            Files.delete(passwd);
        }
    }

    private Path executable() throws IOException {
        var installation = home.or(() -> Optional.ofNullable(environment.get("HADOOP_HOME"))
                .filter(text -> !text.isEmpty())
                .map(Path::of));
        var candidates = installation
                .map(directory -> Stream.of(directory.resolve("bin")))
                .orElseGet(() -> Stream.of(environment.getOrDefault("PATH", "").split(":", -1))
                        .map(Path::of)
                        .filter(Path::isAbsolute));
        return candidates
                .map(directory -> directory.resolve("hadoop").toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .orElseThrow(() -> new IOException(
                        "this scheme needs the Hadoop client, but %s; install Hadoop and set the agent's --hadoop-home"
                                .formatted(installation
                                        .map("'%s' has no executable bin/hadoop"::formatted)
                                        .orElse("'hadoop' is not on the agent's PATH"))));
    }
}
