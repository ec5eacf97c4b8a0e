package io.moorage.plugin.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.moorage.api.Resources;
import io.moorage.api.machine.MachineRequest;
import io.moorage.api.machine.MachineType;
import io.moorage.api.machine.NodeProvider;
import io.moorage.api.machine.ProviderContext;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.machine.ProviderException.Kind;
import io.moorage.testkit.machine.ProviderFaultContract;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the contract against scripts that keep one file for each machine. */
class CommandProviderTest extends ProviderFaultContract {
    private static final String FIELDS = """
            read -r input
            field() { value=${input#*\\"$1\\":\\"}; echo "${value%%\\"*}"; }
            pool="${0%/*}/$(field cluster).$(field pool)"
            fault=$(cat "${0%/*}/fault" 2>/dev/null)
            case $fault in RATE_LIMIT) exit 11 ;; WRONG_CREDENTIALS) exit 12 ;; esac
            """;

    @TempDir
    private Path directory;

    @BeforeEach
    void writeScripts() throws IOException {
        script("create", FIELDS + """
                [ "$fault" != NO_CAPACITY ] || exit 10
                # Only while the list lags does the ID serve as the idempotency key, so that a needless call shows.
                [ "$fault" = LAGGING_LIST ] && key=lagging || key=$$
                mkdir -p $pool && echo "$input" > $pool/$(field id).$key
                [ "$fault" != LOST_REPLY ] || kill -9 $$
                """);
        script("delete", FIELDS + "rm -f $pool/$(field id).*");
        script("list", FIELDS + """
                [ "$fault" != BROKEN_LATER_PAGES ] || { echo '[{"id":"first-page","state":"running"}]'; exit 1; }
                for file in $pool/*; do
                  [ "$fault.${file##*.}" != LAGGING_LIST.lagging ] || continue
                  [ -e $file ] && name=${file##*/} && list="$list,{\\"id\\":\\"${name%.*}\\",\\"state\\":\\"running\\"}"
                done
                echo "[${list#,}]"
                """);
    }

    @Override
    protected NodeProvider provider() {
        return new CommandProvider();
    }

    @Override
    protected Map<String, String> settings() {
        return Stream.of("create", "list", "delete")
                .collect(Collectors.toMap(name -> name, name -> directory + "/" + name));
    }

    @Override
    protected MachineType type() {
        return new MachineType("small", Resources.of(0.5, 1000, 0), true, Map.of("size", "$(s)"));
    }

    @Override
    protected boolean remembersDeletedMachines() {
        return false;
    }

    @Override
    protected void inject(Fault fault) throws IOException {
        Files.writeString(directory.resolve("fault"), fault.name());
    }

    @Override
    protected void heal() throws IOException {
        Files.deleteIfExists(directory.resolve("fault"));
    }

    @Override
    protected List<String> running() throws IOException {
        try (var files = Files.walk(directory)) {
            return files.filter(file -> directory.relativize(file).getNameCount() == 2)
                    .map(file -> file.getFileName().toString().replaceFirst("\\..*", ""))
                    .toList();
        }
    }

    @Test
    void shouldDescribeTheMachineOnStandardInput() throws IOException, ProviderException {
        script("create", "cat > $0.json");

        provider()
                .create(
                        new ProviderContext("c", "p", settings()),
                        new MachineRequest("m", type(), List.of("join", "a b")));

        assertThat(directory.resolve("create.json")).hasContent("""
                {"cluster":"c","pool":"p","settings":{"create":"DIR/create","delete":"DIR/delete","list":"DIR/list"},"id":"m",\
                "type":{"name":"small","resources":{"cpus":0.5,"mem":1000},"interruptible":true,"settings":{"size":"$(s)"}},\
                "agentArguments":["join","a b"]}""".replace("DIR", directory.toString()));
    }

    @Test
    void shouldReportTheExitCodeAndTheLastWholeLinesOfErrors() throws IOException {
        var kinds = Map.of(10, Kind.NO_CAPACITY, 11, Kind.THROTTLED, 12, Kind.REJECTED, 1, Kind.UNKNOWN);
        for (var expected : kinds.entrySet()) {
            var failure =
                    failure("printf '%0100000d\\nsold out\\n' 1 >&2; exit " + expected.getKey(), Duration.ofMinutes(1));

            assertThat(failure.kind()).isEqualTo(expected.getValue());
            assertThat(failure).hasMessage("The list program exited with code %d: sold out", expected.getKey());
        }
    }

    @Test
    void shouldKillAProgramThatPrintsTooMuch() throws IOException {
        assertThat(failure("exec yes", Duration.ofMinutes(1))).hasMessageContaining("printed more than 4194304 bytes");
    }

    @Test
    void shouldKillAProgramThatTimesOut() throws IOException {
        assertThat(failure("exec sleep 600", Duration.ZERO)).hasMessageContaining("was killed");
        assertThat(ProcessHandle.current().children())
                .allSatisfy(child -> assertThat(child.onExit()).succeedsWithin(Duration.ofMinutes(1)));
    }

    @Test
    void shouldNotWaitForAProcessThatTheProgramLeavesRunning() throws IOException, ProviderException {
        script("list", "sleep 600 & echo $!");

        var output = Program.of("list", settings()).run(new byte[1_000_000], Duration.ofMinutes(1));

        var left = ProcessHandle.of(Long.parseLong(new String(output, StandardCharsets.UTF_8).strip()));
        assertThat(left.orElseThrow().destroyForcibly()).isTrue();
    }

    @Test
    void shouldRejectProgramsThatOthersCanChange() throws IOException {
        Files.setPosixFilePermissions(directory.resolve("create"), PosixFilePermissions.fromString("rwxrwxr-x"));
        var settings = Map.of("create", directory + "/create", "list", "list", "delete", directory + "/missing");

        assertThat(check(settings)).contains("chmod go-w", "'list' must be the absolute path", "does not exist");

        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThat(check(settings())).contains("any user can replace it");
    }

    @Test
    @Tag("root")
    void shouldRejectTheProgramOfAnotherUser() throws IOException {
        Assumptions.assumeTrue(Files.getAttribute(directory, "unix:uid").equals(0), "Needs root.");
        Files.setAttribute(directory.resolve("list"), "unix:uid", 12_345);

        assertThat(check(settings())).contains("neither root nor the master's user");
    }

    private String check(Map<String, String> settings) {
        return String.join(" ", provider().check(new ProviderContext("c", "p", settings), List.of()));
    }

    private ProviderException failure(String script, Duration timeout) throws IOException {
        script("list", script);
        return catchThrowableOfType(
                ProviderException.class, () -> Program.of("list", settings()).run(new byte[0], timeout));
    }

    private void script(String name, String text) throws IOException {
        var file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
