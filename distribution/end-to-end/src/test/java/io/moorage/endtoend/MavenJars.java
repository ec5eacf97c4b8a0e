package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Jars from Maven Central, kept under {@code .build}, because the hosts of a test cluster have no route out. */
final class MavenJars {
    private static final String INSTALLER =
            "frameworks/engines/src/main/resources/io/moorage/engines/template/maven-install";

    private MavenJars() {}

    /** Returns a directory with the artifacts {@code GROUP:NAME:VERSION} and their dependencies. Other artifacts need another name. */
    static synchronized Path download(String name, String... artifacts) throws IOException, InterruptedException {
        var parent = Files.createDirectories(AuthorShell.ROOT.resolve(".build/jars"));
        var jars = parent.resolve(name);
        if (!Files.isDirectory(jars)) {
            var work = Files.createTempDirectory(parent, name);
            var command = new ArrayList<>(
                    List.of("sh", "-e", AuthorShell.ROOT.resolve(INSTALLER).toString()));
            command.addAll(List.of(artifacts));
            var log = work.resolve("log");
            var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
            builder.environment().put("TMPDIR", work.toString());
            builder.environment().put("ENGINE_HOME", work.toString());
            var repository = System.getProperty("moorage.localRepository", "repository");
            builder.environment().merge("MAVEN_OPTS", " -Dmaven.repo.local=" + repository, String::concat);
            int exitCode = builder.start().waitFor();
            assertThat(exitCode).as(Files.readString(log)).isZero();
            Files.move(work.resolve("lib"), jars);
        }
        return jars;
    }
}
