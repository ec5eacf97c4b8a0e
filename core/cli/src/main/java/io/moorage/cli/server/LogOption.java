package io.moorage.cli.server;

import io.moorage.cli.host.HostLog;
import io.moorage.endpoints.ProcessLog;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Where a master or an agent writes what it logs, besides standard error. */
final class LogOption {
    @Option(names = "--log-dir", paramLabel = "DIR", description = "log directory (default: DATA/log)")
    private Optional<Path> directory = Optional.empty();

    ProcessLog open(Path data, String name) {
        return HostLog.into(directory.orElseGet(() -> data.resolve("log")).resolve(name + ".log"));
    }
}
