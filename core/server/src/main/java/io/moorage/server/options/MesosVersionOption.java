package io.moorage.server.options;

import io.moorage.wire.scheduler.MasterFacts;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Scripts ask a master or an agent of Mesos for its version before they start it, and take the answer apart. */
@Command(version = "mesos " + MasterFacts.MESOS_VERSION)
public final class MesosVersionOption {
    @Option(
            names = "--version",
            versionHelp = true,
            description = "print the compatible Mesos version; 'moor version' prints the Moorage version")
    private boolean asked;
}
