package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import io.moorage.cli.agents.Agents;
import io.moorage.cli.client.Json;
import io.moorage.protocol.api.VolumeApi;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** What an operator decided of roles, through the command line of a real {@code up} that is killed. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the keeper of process tasks is Linux' own")
@Tag("system")
class QuotaEndToEndTest {
    private LocalCluster up;
    private Terminal terminal;

    @BeforeEach
    void prepare() throws IOException {
        up = new LocalCluster("marathon-like");
        terminal = Terminal.at(up);
    }

    @AfterEach
    void end() throws IOException {
        up.close();
    }

    /** As a framework of a principal does it. */
    private void refineByApi() throws IOException {
        assertThat(terminal.run("reserve", "A0", "eng", "mem:32").errors()).isEmpty();
        var master = terminal.master();
        var agents = new Agents(master);
        var body = """
                {"resources": [{"name": "mem", "type": "SCALAR", "scalar": {"value": 32},
                  "reservations": [{"type": "DYNAMIC", "role": "eng"}, {"type": "DYNAMIC", "role": "eng/web", "principal": "web"}]}]}""";
        var answer = master.post(VolumeApi.RESERVE.url(agents.find("A0")), Optional.of(Json.read(body)));
        assertThat(answer.ok()).as(answer.toString()).isTrue();
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldKeepQuotasWeightsPrioritiesAndReservationsThroughKill9() throws Exception {
        // given
        up.start("--preempt-after", "60");
        assertThat(terminal.run("quota").output()).startsWith("No quotas are set.");

        // when
        var set = terminal.run("quota", "set", "eng", "--guarantee", "cpus=0.5", "--limit", "cpus=1,mem=256");
        var weighed = terminal.run("weight", "set", "eng/web", "3");
        var prioritized = terminal.run("priority", "set", "eng", "7", "--preemptible");

        // then
        assertThat(set.errors()).isEmpty();
        assertThat(weighed.errors()).isEmpty();
        assertThat(prioritized.errors()).isEmpty();

        // when
        var refused = terminal.run("quota", "set", "eng/web", "--guarantee", "cpus=0.75");

        // then
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.errors()).contains("'eng' is guaranteed 0.5");

        // when
        assertThat(terminal.run("reserve", "A0", "eng", "disk:64").errors()).isEmpty();
        assertThat(terminal.run("volume", "create", "A0", "eng", "v1", "--size", "32")
                        .errors())
                .isEmpty();
        refineByApi();
        up.kill();
        up.start();

        // then
        assertThat(terminal.run("agents", "-o", "json").output()).contains("\"v1\"");
        var beside = Files.writeString(
                up.data().resolve("beside.json"),
                "{\"id\": \"beside\", \"cmd\": \"true\", \"cpus\": 0.1, \"mem\": 16}");
        assertThat(terminal.run("run", beside.toString(), "--dry-run", "-o", "json")
                        .json()
                        .path("fits")
                        .asBoolean())
                .as("what is reserved is not all that there is")
                .isTrue();
        assertThat(terminal.run("quota").output()).containsPattern("eng +cpus=0\\.5 +cpus=1,mem=256");
        assertThat(terminal.run("weight").output()).containsPattern("eng/web +3");
        assertThat(terminal.run("priority").output()).containsPattern("eng +7 +yes");

        // when
        var tooMuch = terminal.run("reserve", "A0", "eng", "cpus:1.5");

        // then
        assertThat(tooMuch.output())
                .contains("Role 'eng' is now over its limit: 1.5 cpus reserved or allocated, with a limit of 1.");
        assertThat(terminal.run("unreserve", "A0", "eng", "cpus:1.5").output()).doesNotContain("limit");

        // when
        assertThat(terminal.run("quota", "remove", "eng").errors()).isEmpty();
        assertThat(terminal.run("volume", "destroy", "A0", "eng", "v1").errors())
                .isEmpty();
        assertThat(terminal.run("unreserve", "A0", "eng", "disk:64").errors()).isEmpty();

        var refined = terminal.run("unreserve", "A0", "eng/web", "mem:32");
        assertThat(refined.errors()).isEmpty();
        assertThat(refined.output()).contains("mem(reservations: [(DYNAMIC,eng)]):32");
        assertThat(terminal.run("unreserve", "A0", "eng/web", "mem:32").errors())
                .contains("Role 'eng/web' has no reservations on the agent");
        assertThat(terminal.run("unreserve", "A0", "eng", "mem:32").errors()).isEmpty();

        // then
        assertThat(terminal.run("agents", "-o", "json").output()).doesNotContain("resourcesByKind");
        assertThat(Files.readString(up.data().resolve("master").resolve("audit.log")))
                .contains("/volumes/create\"", "/unreserve\"", "'eng' is guaranteed 0.5");
        assertThat(terminal.run("quota").output()).startsWith("No quotas are set.");
    }
}
