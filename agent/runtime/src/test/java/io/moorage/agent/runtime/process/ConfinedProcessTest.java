package io.moorage.agent.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConfinedProcessTest {

    @Test
    void shouldReadTheEnvironmentOfAProcessThatKeepsCallingExec() throws Exception {
        var script = "exec /bin/sh -c \"$0\" \"$0\" $(($1 + 1))";
        var builder = new ProcessBuilder("/bin/sh", "-c", script, script, "0");
        builder.environment().put("SEAT", "assigned");
        var process = builder.start();
        try {
            var confined = new ConfinedProcess(process.toHandle());
            for (int read = 0; read < 100; read++) {
                assertThat(confined.environment().get("SEAT")).isEqualTo("assigned");
            }
        } finally {
            process.destroyForcibly().waitFor();
        }
    }
}
