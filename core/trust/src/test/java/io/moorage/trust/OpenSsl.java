package io.moorage.trust;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Runs the host's {@code openssl} in a directory. */
record OpenSsl(Path dir) {
    /** Returns the output of a command, whether or not it succeeds. */
    String run(String arguments) throws IOException, InterruptedException {
        var process = new ProcessBuilder(("openssl " + arguments).split(" ", -1))
                .directory(dir.toFile())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }
}
