package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import io.moorage.testing.IdentityProvider;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client archive on a laptop that has Java and a POSIX shell. */
@Tag("full")
@Tag("packaging")
class ClientArchiveTest {
    private static final String JAVA_HOME = System.getProperty("java.home");

    @TempDir
    private static Path laptop;

    private static Path installed;
    private static Path archive;

    @BeforeAll
    static void buildAndUnpack() throws Exception {
        archive = BuiltRelease.only(BuiltRelease.directory(laptop), "-client-.*\\.tar\\.gz");
        installed = Files.createDirectory(laptop.resolve("my programs"));
        succeed("tar -xzf '%s' --strip-components=1 -C 'my programs'; mkdir bin; ln -s '../my programs/moor' bin"
                .formatted(archive));
    }

    @Test
    void shouldBeSmallAndHaveLicensesButNoNativeCode() throws Exception {
        assertThat(Files.size(archive)).isLessThan(15 << 20);
        assertThat(installed.resolve("LICENSE")).isNotEmptyFile();
        assertThat(installed.resolve("moor.cmd")).content().startsWith("@echo off\r\n");
        assertThat(installed.resolve("THIRD-PARTY-NOTICES.txt"))
                .content()
                .contains("picocli")
                .doesNotContain("In: runtime");
        try (var jars = Files.list(installed.resolve("lib"))) {
            for (var jar : jars.toList()) {
                try (var zip = new ZipFile(jar.toFile())) {
                    assertThat(zip.stream().map(ZipEntry::getName))
                            .noneMatch(name -> name.matches(".*\\.(so|dll|dylib|jnilib)"));
                }
            }
        }
    }

    @Test
    void shouldOfferOnlyTheClientCommands() throws Exception {
        var listed = succeed("moor help --all")
                .lines()
                .filter(line -> line.startsWith("  "))
                .map(line -> line.strip().split(" ", 2)[0]);
        var client = succeed(
                ". %s/distribution/launcher/scripts/libexec/client.sh; echo $CLIENT_COMMANDS help version completion"
                        .formatted(AuthorShell.ROOT),
                "bash");

        assertThat(listed.distinct()).containsExactlyInAnyOrder(client.strip().split(" "));
        assertThat(succeed("moor version; moor completion bash"))
                .startsWith("Moorage ")
                .contains("port-forward");
        for (var command : List.of("moor up", "moor help cluster", "moor ps --master zk://127.0.0.1:1/mesos")) {
            var run = run(command, "sh");
            assertThat(run.exitCode()).as(command).isEqualTo(2);
            assertThat(run.errors()).contains("has only the client commands");
        }
        assertThat(run("JAVA_HOME=$HOME moor ps", "sh").errors()).contains("is not Java 21 or newer");
    }

    @Test
    void shouldSignInAndRunALocalDirectory() throws Exception {
        try (var provider = IdentityProvider.onLoopback(laptop.resolve("provider"), "https");
                var cluster = new LocalCluster()) {
            var flags = new ArrayList<>(provider.masterFlags("{\"groups\": {\"ops\": {\"operator\": true}}}"));
            flags.add("--cluster-secret=" + cluster.home().resolve(".moor/cluster.secret"));
            cluster.run("cluster", "init");
            cluster.start(flags.toArray(String[]::new));
            succeed("mkdir -p .moor project; cp -r %s/.moor/authorities .moor; echo 42 > project/input"
                    .formatted(cluster.home()));
            var master = "export MOOR_MASTER=https://%s; "
                    .formatted(cluster.address().replace("https://", ""));

            signIn(provider, master);
            // This much data makes the client look for native cryptography, which the archive omits.
            var large = run(
                    master
                            + "mkdir large; head -c 5M /dev/urandom > large/data; moor batch run --cpus 0.1 --workdir large -- wc -c data",
                    "sh");
            assertThat(large.output()).as(large.errors()).contains("5242880 data");
            assertThat(large.errors()).doesNotContain("cryptography");
            var output = succeed(master + """
                    moor batch run --cpus 0.1 --workdir project --output result -- sh -c 'cat input | tee result'
                    cat project/result
                    echo piped | moor batch run --cpus 0.1 -i -- cat
                    printf 'kind: batch\\nid: once\\ncpus: 0.1\\ncommand: echo logged\\n' > job.yaml
                    moor run job.yaml >/dev/null
                    moor logs once
                    moor logout >/dev/null""");

            assertThat(output).startsWith("42\n42\npiped\n").contains("logged");
            assertThat(run(master + "moor ps", "sh").errors()).contains("moor login");
        }
    }

    private static void signIn(IdentityProvider provider, String master) throws Exception {
        succeed("printf '#!/bin/sh\\necho \"$1\" > opened\\n' > bin/browser; chmod +x bin/browser; touch opened");
        var command = new ArrayList<>(List.of("env", "-C", laptop.toString(), "BROWSER=browser"));
        environment().forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of("sh", "-c", master + "exec moor login --port " + Ports.free()));
        var login = new MoorProcess(laptop, laptop, "login", command);
        try {
            var url = Await.atMost(Await.TIMEOUT)
                    .reporting(login::output)
                    .until(
                            "the browser opens",
                            () -> Files.readString(laptop.resolve("opened")),
                            text -> text.endsWith("\n"));
            provider.visit(provider.signIn(url.strip(), "ann+ops"));
            assertThat(login.exitCode()).as(login::output).isZero();
        } finally {
            login.killHard();
        }
    }

    private static String succeed(String script) throws Exception {
        return succeed(script, "sh");
    }

    private static String succeed(String script, String shell) throws Exception {
        var run = run(script, shell);
        assertThat(run.exitCode())
                .as("%s: %s%s", script, run.output(), run.errors())
                .isZero();
        return run.output();
    }

    private static UnpackedArchive.Run run(String script, String shell) throws Exception {
        return UnpackedArchive.execute(environment(), laptop, shell, "-ec", script);
    }

    private static Map<String, String> environment() {
        return Map.of("HOME", laptop.toString(), "JAVA_HOME", JAVA_HOME, "PATH", laptop + "/bin:/usr/bin:/bin");
    }
}
