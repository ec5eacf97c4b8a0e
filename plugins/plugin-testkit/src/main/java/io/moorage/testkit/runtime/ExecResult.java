package io.moorage.testkit.runtime;

import io.moorage.api.ExitStatus;
import io.moorage.api.Experimental;
import io.moorage.api.TerminalSize;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** What a command in a container printed, one character per byte, and how it exited. */
@Experimental(since = "0.6")
public record ExecResult(String stdout, String stderr, ExitStatus exit) {
    public static ExecRequest shell(String script, Optional<TerminalSize> terminal) {
        return new ExecRequest(List.of("/bin/sh", "-c", script), new TreeMap<>(), terminal);
    }

    public static ExecResult of(ExecProcess process) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var exit = process.await(out::writeBytes, err::writeBytes);
        return new ExecResult(
                out.toString(StandardCharsets.ISO_8859_1), err.toString(StandardCharsets.ISO_8859_1), exit);
    }
}
