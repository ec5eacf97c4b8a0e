package io.moorage.master.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DnsCommandTest {
    private static final TxtRecord RECORD = new TxtRecord("_acme-challenge.a.test.", "-a $HOME;b");
    private static final DnsLookup UNUSED = new DnsLookup(Optional.empty());

    @TempDir
    private Path home;

    @Test
    void shouldPassTheArgumentsOfLegoAsTextAndNoInput() throws Exception {
        var command = script("cat; printf '[%s]' \"$@\" >>\"$0.log\"", Await.TIMEOUT);

        command.add(RECORD, UNUSED);
        command.remove(RECORD, UNUSED);

        assertThat(home.resolve("dns.log"))
                .hasContent(
                        "[present][_acme-challenge.a.test.][-a $HOME;b][cleanup][_acme-challenge.a.test.][-a $HOME;b]");
    }

    @Test
    void shouldReportTheEndOfALongOutput() throws Exception {
        var command = script("seq 100000; echo 'no such zone' >&2; exit 3", Await.TIMEOUT);

        assertThatThrownBy(() -> command.add(RECORD, UNUSED))
                .hasMessageContaining("dns present' exited with status 3: ")
                .hasMessageEndingWith("100000\nno such zone")
                .hasMessageNotContaining("\n99000\n");
    }

    @Test
    void shouldKillAProgramThatHangsWithItsChildren() throws Exception {
        var command = script("sleep 600 & echo $! >\"$0.pid\"; echo waiting; wait", Duration.ofSeconds(2));

        assertThatThrownBy(() -> command.add(RECORD, UNUSED)).hasMessageEndingWith("within 2 s: waiting");

        long child = Long.parseLong(Files.readString(home.resolve("dns.pid")).strip());
        Await.until(
                "the child has exited",
                () -> ProcessHandle.of(child)
                        .flatMap(handle -> handle.info().command())
                        .isEmpty());
    }

    @Test
    void shouldReportAMissingProgram() {
        var command = new DnsCommand(home.resolve("absent").toString(), Await.TIMEOUT);

        assertThatThrownBy(() -> command.add(RECORD, UNUSED)).hasMessageContainingAll("absent", "on every master");
    }

    @ParameterizedTest
    @CsvSource({"dns, rwxrwx---, chmod go-w", "., rwxrwxrwx, chmod o-w"})
    void shouldNotRunAProgramThatOthersCanChange(String path, String mode, String advice) throws Exception {
        var command = script("touch \"$0.ran\"", Await.TIMEOUT);
        Files.setPosixFilePermissions(home.resolve(path), PosixFilePermissions.fromString(mode));

        assertThatThrownBy(() -> command.add(RECORD, UNUSED)).hasMessageContaining(advice);
        assertThat(home.resolve("dns.ran")).doesNotExist();
    }

    private DnsCommand script(String body, Duration timeout) throws IOException {
        var file = Files.writeString(home.resolve("dns"), "#!/bin/sh\n" + body + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        return new DnsCommand(file.toString(), timeout);
    }
}
