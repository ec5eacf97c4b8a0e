package io.moorage.plugin.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.api.machine.Machine;
import io.moorage.api.machine.ProviderException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ProgramJsonTest {
    @Test
    void shouldReadEveryValidListAndNoPartOfOne() throws ProviderException {
        for (int seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            var machines = new ArrayList<Machine>();
            var list = new ObjectMapper().createArrayNode();
            for (int i = random.nextInt(5); i > 0; i--) {
                var providerId = random.nextBoolean() ? "" : "\"\\é" + (char) random.nextInt(128);
                var state = List.of(Machine.State.values()).get(random.nextInt(4));
                var machine = new Machine("m-" + random.nextInt(99), providerId, state);
                var entry = list.addObject().put("id", machine.id()).put("extra", i);
                entry.put("state", machine.state().name().toLowerCase(Locale.ROOT));
                if (!providerId.isEmpty()) {
                    entry.put("providerId", providerId);
                }
                machines.add(machine);
            }
            var bytes = list.toString().getBytes(StandardCharsets.UTF_8);

            assertThat(ProgramJson.machines(bytes)).as("seed %d", seed).isEqualTo(machines);
            var cut = Arrays.copyOf(bytes, random.nextInt(bytes.length));
            assertThatThrownBy(() -> ProgramJson.machines(cut), "seed %d", seed).isInstanceOf(ProviderException.class);
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            try {
                assertThat(ProgramJson.machines(bytes)).as("seed %d", seed).hasSameSizeAs(machines);
            } catch (ProviderException e) {
                assertThat(e.kind()).isEqualTo(ProviderException.Kind.UNKNOWN);
            }
        }
    }

    @Test
    void shouldNameWhatIsWrong() {
        Map.of(
                        "", "Print []",
                        "{}", "not a JSON array",
                        "[] []", "not valid JSON",
                        "[null]", "entry 1 has no valid 'id'",
                        "[{'id':'../a','state':'running'}]", "no valid 'id'",
                        "[{'id':'a','state':'pending'}]", "'state' of machine 'a'",
                        "[{'id':'a','state':'running','providerId':[]}]", "'providerId' of machine 'a'")
                .forEach((output, message) -> assertThatThrownBy(() ->
                                ProgramJson.machines(output.replace('\'', '"').getBytes(StandardCharsets.UTF_8)))
                        .hasMessageContaining(message));
    }
}
