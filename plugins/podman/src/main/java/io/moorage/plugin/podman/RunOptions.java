package io.moorage.plugin.podman;

import io.moorage.api.ContainerInfo;
import io.moorage.api.DockerOptions;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Limits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates a prepared task into the arguments of {@code podman run}. */
record RunOptions(Podman podman, ContainerConfig config) {
    /** The options of {@code docker run} that mean the same to Podman. */
    static final Set<String> PARAMETERS = Set.of(
            "add-host",
            "cap-add",
            "cap-drop",
            "cpuset-cpus",
            "cpuset-mems",
            "device",
            "dns",
            "dns-search",
            "entrypoint",
            "group-add",
            "hostname",
            "pids-limit",
            "read-only",
            "shm-size",
            "stop-signal",
            "sysctl",
            "tmpfs",
            "ulimit",
            "user",
            "workdir");

    private static final long MEM_BYTES_MIN = 6L << 20;
    private static final long ULIMIT_MAX = 1 << 20;

    /** Podman reads no longer line from a file of variables. */
    private static final int LINE_CHARS_MAX = 16_000;

    /** Returns the arguments, and writes the variables to a file, because every user can read a command line. */
    List<String> arguments(String image, Path variables) throws IOException {
        var info = config.task().container().orElseThrow();
        var name = podman.nameOf(config.containerId());
        var all = new ArrayList<>(List.of(
                "run",
                "--detach",
                "--pull=never",
                "--name=" + name,
                "--label=moorage.task=" + config.task().taskId().value(),
                "--log-driver=passthrough",
                "--no-healthcheck",
                "--systemd=false",
                "--http-proxy=false",
                "--pids-limit=-1",
                "--privileged=" + info.privileged(),
                "--network=" + info.network().name().toLowerCase(Locale.ROOT),
                "--env-file=" + variables));
        for (var variable : writeVariables(config.environment(), variables).entrySet()) {
            all.add("--secret=%s,type=env,target=%s"
                    .formatted(podman.createSecret(name, variable.getValue()), variable.getKey()));
        }
        all.addAll(limits(Limits.of(config.task())));
        all.addAll(ulimits());
        all.addAll(mounts(info));
        var ip = podman.agentIp().contains(":") ? "[" + podman.agentIp() + "]" : podman.agentIp();
        for (var port : config.portMappings()) {
            all.add("--publish=%s:%d:%d/%s"
                    .formatted(
                            ip,
                            port.hostPort(),
                            port.containerPort(),
                            port.protocol().equalsIgnoreCase("udp") ? "udp" : "tcp"));
        }
        var command = config.task().command();
        if (command.uris().stream()
                .anyMatch(uri -> uri.bundle().isPresent() && uri.outputFile().isEmpty())) {
            all.add("--workdir=" + sandbox());
        }
        if (command.shell()) {
            all.add("--entrypoint=/bin/sh");
        }
        info.parameters().forEach(parameter -> all.add("--" + DockerOptions.name(parameter) + "=" + parameter.value()));
        all.add(image);
        if (command.shell()) {
            all.addAll(List.of("-c", ContainerSignals.shellLine(config)));
        } else {
            Stream.of(command.value()).filter(program -> !program.isEmpty()).forEach(all::add);
            all.addAll(command.arguments());
        }
        return all;
    }

    /** Writes the variables that fit on a line, and returns the others. */
    static Map<String, String> writeVariables(Map<String, String> variables, Path file) throws IOException {
        var lines = new ArrayList<String>();
        var others = new TreeMap<String, String>();
        for (var variable : variables.entrySet()) {
            var line = variable.getKey() + "=" + variable.getValue();
            if (!variable.getKey().matches("[^\\s=#*,]+")) {
                throw new IOException("Podman cannot set a variable with the name '%s'".formatted(variable.getKey()));
            } else if (line.contains("\n") || line.contains("\r") || line.length() > LINE_CHARS_MAX) {
                others.put(variable.getKey(), variable.getValue());
            } else {
                lines.add(line);
            }
        }
        Files.write(file, lines);
        return others;
    }

    static List<String> limits(Limits limits) {
        var options = new ArrayList<String>();
        limits.cpuShares().ifPresent(shares -> options.add("--cpu-shares=" + Math.min(shares, 262_144)));
        limits.cpuThousandths()
                .ifPresent(thousandths ->
                        options.addAll(List.of("--cpu-period=100000", "--cpu-quota=" + thousandths * 100)));
        limits.memBytes().ifPresent(bytes -> {
            long enough = Math.max(MEM_BYTES_MIN, bytes);
            options.addAll(List.of("--memory=" + enough, "--memory-swap=" + enough));
        });
        return options;
    }

    /** Podman's defaults can exceed the agent's hard limits, and the container then fails to start. */
    private static List<String> ulimits() throws IOException {
        var names = Map.of("open files", "nofile", "processes", "nproc");
        // Podman lowers its own limit of processes to this.
        long pids = Long.parseLong(
                Files.readAllLines(Path.of("/proc/sys/kernel/pid_max")).getFirst());
        var ceilings = Map.of("open files", ULIMIT_MAX, "processes", pids);
        return Pattern.compile("Max (open files|processes) +\\w+ +(\\d+)")
                .matcher(Files.readString(Path.of("/proc/self/limits")))
                .results()
                .map(row -> "--ulimit=%s=%d:%2$d"
                        .formatted(
                                names.get(row.group(1)),
                                Math.min(ceilings.getOrDefault(row.group(1), pids), Long.parseLong(row.group(2)))))
                .toList();
    }

    /** The container's user gets the sandbox, and each volume that has no data yet. */
    private List<String> mounts(ContainerInfo info) {
        var mounts = new ArrayList<>(List.of(bind(config.sandbox(), "", ",U=true")));
        info.volumes()
                .forEach(volume -> mounts.add(
                        bind(volume.hostPath(), volume.containerPath(), volume.readOnly() ? ",ro=true" : "")));
        for (var volume : config.volumes()) {
            var files = Path.of(volume.hostPath()).toFile().list();
            var owner = files != null && files.length == 0 ? ",U=true" : "";
            mounts.add(bind(volume.hostPath(), volume.containerPath(), config.isReadOnly(volume) ? ",ro=true" : owner));
        }
        return mounts;
    }

    private String bind(String source, String target, String options) {
        return "--mount=type=bind,%s,%s%s"
                .formatted(
                        quoted("src=" + source),
                        quoted("dst=" + sandbox().resolve(target).normalize()),
                        options);
    }

    private static String quoted(String field) {
        return '"' + field.replace("\"", "\"\"") + '"';
    }

    private Path sandbox() {
        return Path.of(Objects.requireNonNull(config.environment().get("MESOS_SANDBOX")));
    }

    /** Reads a name as Docker does. The transport is explicit, so that a name such as {@code dir:/etc} reads no file of the host. */
    static String registryName(String image) {
        return "docker://" + (image.matches("(localhost|[^/]*[.:][^/]*)/.*") ? image : "docker.io/" + image);
    }
}
