package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import io.moorage.testing.Fault;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Poller;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The clocks of a master, its agent and their client jump beyond the expiry of all certificates. {@link YearTest} goes further. */
@Tag("faketime")
@Tag("gate")
class SteppedClockTest {
    @TempDir
    private Path home;

    private final String address = Ports.masterAddress();
    private final List<MoorProcess> servers = new ArrayList<>();
    private SteppedClock clock;
    private InProcessMoor realTime;
    private int processes;

    @BeforeEach
    void createClock() throws Exception {
        clock = new SteppedClock(home.resolve("clock"));
        realTime = new InProcessMoor(home, Map.of("MOOR_MASTER", "https://" + address));
    }

    @AfterEach
    void stop() throws IOException {
        servers.forEach(MoorProcess::killHard);
        Keepers.endBelow(home);
        clock.close();
    }

    @Test
    void shouldRenewItsCertificatesAndKeepItsTask() throws Exception {
        // given
        realTime.output("cluster init --cluster-secret ~/secret");
        servers.add(start(
                "master --cluster-secret ~/secret --renew-expired-certificates --data ~/master --http " + address));
        realTime.outputOnceReady("token create operator --admin --save --secret ~/secret");
        var token = realTime.output("cluster token --cluster-secret ~/secret --master " + address)
                .strip();
        servers.add(start(
                "agent join %s --data ~/agent --ip 127.0.0.1 --http 127.0.0.1:0 --runtime process".formatted(token)));
        var agentId = poller().until(
                        "the agent has joined",
                        () -> Json.read(realTime.outputOnceReady("agents -o json"))
                                .findPath("id")
                                .asText(),
                        id -> !id.isEmpty());
        realTime.outputOnceReady("run " + service("before"));
        poller().until("the task starts", () -> Files.exists(home.resolve("before.starts")));

        // when
        clock.setDaysAhead(100);
        Fault.CLOCK_STEPPED.record();

        // then the operator signs in again, and reads logs through the agent's new certificate
        await("ps", "token", "expired");
        assertThat(start("token create later --admin --save --secret ~/secret").exitCode())
                .isZero();
        await("logs before", "hello from before");
        assertThat(start("run " + service("after")).exitCode()).isZero();
        poller().until("a new task starts", () -> Files.exists(home.resolve("after.starts")));
        await("agents -o json", agentId);
        assertThat(Files.readAllLines(home.resolve("before.starts"))).hasSize(1);
    }

    private Path service(String id) throws IOException {
        return Files.writeString(home.resolve(id + ".yaml"), """
                moorage: 1
                kind: service
                id: %1$s
                user: root
                command: echo hello from %1$s; echo >>%2$s/%1$s.starts; exec sleep 600
                """.formatted(id, home));
    }

    private void await(String command, String... expected) {
        poller().untilAsserted(command, () -> {
            var client = start(command);
            client.exitCode();
            assertThat(client.output()).contains(expected);
        });
    }

    private Poller poller() {
        return Outages.AWAIT_LONG.reporting(
                () -> servers.stream().map(MoorProcess::output).collect(Collectors.joining("\n")));
    }

    /** Starts a command with the stepped clock. */
    private MoorProcess start(String command) throws IOException {
        var prefix = new ArrayList<>(List.of("env", "MOOR_MASTER=https://" + address, "MOOR_WATCH=0s"));
        clock.environment().forEach((name, value) -> prefix.add(name + "=" + value));
        return new MoorProcess(
                prefix, home, "process-" + processes++, realTime.words(command).toArray(String[]::new));
    }
}
