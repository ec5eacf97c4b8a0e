package io.moorage.server.options;

import io.moorage.endpoints.ProcessLog;
import io.moorage.server.process.HostLog;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Where a master or an agent writes what it logs, besides standard error. */
public final class LogOption {
    @Option(names = "--log-dir", paramLabel = "DIR", description = "log directory (default: DATA/log)")
    private Optional<Path> directory = Optional.empty();

    public ProcessLog open(Path data, String name) {
        return HostLog.into(directory.orElseGet(() -> data.resolve("log")).resolve(name + ".log"));
    }
}
