package io.moorage.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import io.moorage.testing.Await;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.SharedCluster;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs small templates, and with them the supervisor script, on a real master and agent. */
@Tag("system")
class EnginesEndToEndTest {
    @RegisterExtension
    static final SharedCluster SHARED = new SharedCluster();

    private final LocalCluster up = SHARED.cluster();

    @Test
    void shouldInstallOnceAndRunTheStopHookWhileTheEngineLives() throws IOException {
        // given
        var started = run("toy", """
                version: "1"
                env: {ENGINE_CACHE: %s}
                install: echo installed >>$ENGINE_CACHE/journal
                command: echo $$ >pid; exec sleep 600
                ready: test -s pid
                components:
                  head: {ports: {rpc: 1}, volume: 1}
                  worker:
                    scalable: true
                    uses: [head]
                    files: {conf/name: "it's $0 of {{CLUSTER_ID}}"}
                    stop: grep -q sleeping /proc/$(cat pid)/status && cat conf/name >>$ENGINE_CACHE/journal
                endpoints: {rpc: "toy://{{HEAD_IP}}:{{HEAD_PORT_RPC}}"}
                """.formatted(up.home()));
        assertThat(started.output()).as(started.errors()).contains("toy://127.0.0.1:");

        // when
        assertThat(Terminal.at(up).run("scale", "toy", "0").errors()).isEmpty();

        // then
        assertThat(up.home().resolve("journal")).hasContent("installed\nit's $0 of toy");
        assertThat(Terminal.at(up).run("rm", "toy").output()).contains("--purge");
    }

    @Test
    void shouldHandAnIdleWorkerOverWhileItsEngineIsSparedTheSignal() throws IOException {
        // given an added worker that holds most CPUs, and whose program would exit at SIGTERM
        var head = run("holder", """
                env: {OUT: %s, MOORAGE_SIGTERM: session}
                command: echo $$ >pid; exec env --default-signal=TERM sleep 600
                ready: test -s pid
                components:
                  head:
                    monitor: echo demand 1; until [ -e $OUT/added ]; do sleep 0.1; done; echo demand 0; exec sleep 600
                  worker:
                    {scalable: true, count: 0, max: 1, demandFrom: head, cpus: 5,
                     monitor: touch $OUT/added; echo idle; exec sleep 600,
                     stop: sleep 0.2; grep -q sleeping /proc/$(cat pid)/status && touch $OUT/drained}
                """.formatted(up.home()));
        assertThat(head.errors()).isEmpty();
        Await.until("the worker", () -> Files.exists(up.home().resolve("added")));

        // when
        var newcomer = run("newcomer", "components: {head: {cpus: 5, command: exec sleep 600}}", "role: other");

        // then
        assertThat(newcomer.exitCode()).as(newcomer.errors()).isZero();
        assertThat(up.home().resolve("drained")).exists();
        assertThat(Terminal.at(up).run("describe", "holder").output()).contains("handed over to other work: 1");
    }

    @Test
    void shouldNameAWrongJavaVersion() throws IOException {
        var failed = run("old", "java: [7]\ncomponents: {head: {command: java}}");

        assertThat(failed.exitCode()).isEqualTo(1);
        assertThat(failed.errors()).contains("needs Java 7");
    }

    @Test
    @Tag("docker")
    @Tag("full")
    @Tag("scenarios")
    void shouldRunAFetchedEngineInAnImage() throws Exception {
        var image = "moorage-test/engine:" + up.home().getFileName();
        shell("mkdir bin; cp /bin/busybox bin; bin/busybox --install bin; tar c bin | docker import - " + image);
        try {
            shell("mkdir toy-1; echo 'touch data/up; exec sleep 600' >toy-1/serve; tar czf toy.tgz toy-1");

            var started = run("boxed", """
                    container: {docker: {image: "%s"}, volumes: [{hostPath: %2$s, containerPath: /out}]}
                    uris: [%2$s/toy.tgz]
                    home: toy-1
                    components:
                      head: {volume: 1, command: exec sh $ENGINE_HOME/serve, ready: test -e data/up, stop: ls data >/out/stopped}
                    """.formatted(image, up.home()));

            assertThat(started.errors()).isEmpty();
            assertThat(Terminal.at(up).run("rm", "boxed", "--purge", "--yes").exitCode())
                    .isZero();
            assertThat(up.home().resolve("stopped")).hasContent("up");
        } finally {
            shell("docker rmi -f " + image);
        }
    }

    private void shell(String command) throws Exception {
        var process = new ProcessBuilder("sh", "-ec", command)
                .directory(up.home().toFile())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private Terminal.Result run(String id, String template, String... fields) throws IOException {
        var file = Files.writeString(
                up.home().resolve(id + ".yaml"),
                "kind: engine\nid: %s\n%s\ntemplate:\n  cpus: 0.1\n%s"
                        .formatted(id, String.join("\n", fields), template.indent(2)));
        return Terminal.at(up).run("run", file.toString());
    }
}
