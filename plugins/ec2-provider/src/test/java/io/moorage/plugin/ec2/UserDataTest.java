package io.moorage.plugin.ec2;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.machine.MachineRequest;
import io.moorage.api.machine.StartupScript;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the user data with a real shell, and with fakes of the programs that it calls. */
class UserDataTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void createPrograms() throws IOException {
        program("moor", "exit 1");
        program("ip", "echo '192.0.2.1 via 10.0.0.1 dev ens5 src 10.0.3.7 uid 0'; echo '    cache'");
        program("systemd-run", "while [ \"$1\" != -- ]; do shift; done; shift; printf '%s\\0' \"$@\" >command");
    }

    @Test
    void shouldPassAnyArgumentsUnchangedWithThePrivateAddress() throws Exception {
        var random = new Random(1);
        var alphabet = "'\"\\$`;&|*?~#%{}()<> \n\tab-";
        var arguments = new ArrayList<>(List.of("join", "", "$HOME", "$(touch ran)", "'; touch ran; '"));
        for (int i = 0; i < 200; i++) {
            var argument = new StringBuilder();
            random.ints(8, 0, alphabet.length()).forEach(at -> argument.append(alphabet.charAt(at)));
            arguments.add(argument.toString());
        }

        assertThat(run(Optional.empty(), arguments)).isZero();

        var expected = new ArrayList<>(List.of(directory.resolve("moor").toString(), "agent"));
        // systemd turns $$ back into $.
        arguments.forEach(argument -> expected.add(argument.replace("$", "$$")));
        expected.addAll(List.of("--ip", "10.0.3.7", "--data", "/var/lib/moorage/agent"));
        assertThat(Files.readString(directory.resolve("command")).split("\0", -1))
                .startsWith(expected.toArray(String[]::new));
        assertThat(directory.resolve("ran")).doesNotExist();
    }

    @Test
    void shouldStartTheAgentAfterABootScriptThatExits() throws Exception {
        var script = "#!/bin/bash\n[[ ! -e command ]]\necho 'it'\\''s 100%' >booted\nexit 0";

        assertThat(run(Optional.of(script), List.of())).isZero();

        assertThat(directory.resolve("booted")).hasContent("it's 100%");
        assertThat(directory.resolve("command")).exists();
    }

    @Test
    void shouldNotStartTheAgentAfterAFailedBootCommand() throws Exception {
        assertThat(run(Optional.of("false\ntrue"), List.of())).isNotZero();
        assertThat(directory.resolve("command")).doesNotExist();
    }

    @Test
    void shouldNotStartTheAgentWithoutAnAddress() throws Exception {
        program("ip", "exit 2");

        assertThat(run(Optional.empty(), List.of())).isNotZero();
        assertThat(directory.resolve("output")).content().contains("no default IPv4 route");
    }

    @Test
    void shouldInstallMoorageOnlyIfTheImageLacksIt() throws Exception {
        var request = new MachineRequest("m", Pools.SPOT, List.of(), "cp ip moor\ntouch installed");
        assertThat(run(Optional.empty(), request)).isZero();
        assertThat(directory.resolve("installed")).doesNotExist();

        Files.delete(directory.resolve("moor"));
        Files.delete(directory.resolve("command"));

        assertThat(run(Optional.empty(), request)).isZero();
        assertThat(directory.resolve("installed")).exists();
        assertThat(directory.resolve("command")).exists();
    }

    private int run(Optional<String> bootScript, List<String> arguments) throws Exception {
        return run(bootScript, new MachineRequest("m", Pools.SPOT, arguments));
    }

    private int run(Optional<String> bootScript, MachineRequest request) throws Exception {
        var script = Files.writeString(directory.resolve("user-data"), StartupScript.of(bootScript, request));
        var builder = new ProcessBuilder("/bin/sh", script.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile());
        builder.environment().put("PATH", directory + ":/usr/bin:/bin");
        var process = builder.start();
        assertThat(process.waitFor(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        return process.exitValue();
    }

    private void program(String name, String script) throws IOException {
        var file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }
}
