package io.moorage.server.setup.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The unit of one service. Its text is that of the Debian package, with another command if necessary. */
public record SystemdUnit(HostService service) {
    public static boolean systemdRuns() {
        return Files.isDirectory(Path.of("/run/systemd/system"));
    }

    /** Returns the file to write; empty if the package has this unit. */
    public Optional<HostFile> file(Installation installation, List<String> arguments) throws IOException {
        String packaged;
        try (var in = Objects.requireNonNull(SystemdUnit.class.getResourceAsStream(service.unit()))) {
            packaged = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        var text = packaged.replaceFirst(
                "(?m)^ExecStart=.*", "ExecStart=" + installation.launcher() + " " + String.join(" ", arguments));
        var path = Path.of("/etc/systemd/system", service.unit());
        var title = "# Written by 'moor setup'. To change it, use 'systemctl edit'.\n";
        boolean exists = Files.exists(path);
        if (exists && !Files.readString(path).startsWith(title)) {
            throw new IOException("'%s' is your own unit. Move its flags to /etc/moor/%s.properties, and delete it."
                    .formatted(path, service));
        }
        return text.equals(packaged) && !exists
                ? Optional.empty()
                : Optional.of(HostFile.text(
                        path, title + text.replaceFirst("Documentation=.*\n", ""), HostFile.Access.PUBLIC));
    }

    /**
     * Enables and starts the service. It restarts only if it last started with other files, so that an interrupted setup
     * and an edit by hand both take effect at the next one.
     *
     * @param version changes whenever the service's files do
     */
    public void activate(String version) throws IOException, InterruptedException {
        var started =
                HostFile.text(Path.of("/var/cache/moorage", service + ".started"), version, HostFile.Access.SECRET);
        HostCommands.run("systemctl", "daemon-reload");
        HostCommands.run("systemctl", "enable", service.unit());
        HostCommands.run("systemctl", started.isCurrent() ? "start" : "restart", service.unit());
        started.write(Optional.empty());
    }

    /** Returns false also while systemd waits to restart the service. */
    public boolean isRunning() throws IOException, InterruptedException {
        return HostCommands.run("systemctl", "show", "--value", "--property=SubState", service.unit())
                .equals("running");
    }

    public String lastLogLines() throws IOException, InterruptedException {
        return HostCommands.run("journalctl", "--no-pager", "--output=cat", "--lines=12", "--unit=" + service.unit());
    }
}
