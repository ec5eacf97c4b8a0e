package io.moorage.server.setup.host;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The packages with which an agent builds teams' images.
 *
 * @param missing their names, which are also those of their programs
 * @param commands what installs them; empty if the host's package manager is unknown
 */
public record BuilderPackages(List<String> missing, List<List<String>> commands) {
    public static BuilderPackages of(Map<String, String> environment) {
        return of(Stream.of("buildah", "slirp4netns", "runc", "crun", "apt-get", "dnf", "zypper")
                .filter(program -> HostCommands.find(program, environment).isPresent())
                .toList());
    }

    /** Docker's own packages bring a runc, and conflict with the distribution's. */
    static BuilderPackages of(List<String> programs) {
        var missing = Stream.of("buildah", "slirp4netns", "runc")
                .filter(name -> !programs.contains(name) && !(name.equals("runc") && programs.contains("crun")))
                .toList();
        var commands = new ArrayList<List<String>>();
        if (!missing.isEmpty()) {
            if (programs.contains("apt-get")) {
                commands.add(List.of("apt-get", "update"));
                commands.add(words(
                        "env DEBIAN_FRONTEND=noninteractive NEEDRESTART_MODE=l apt-get install --yes --no-remove --no-install-recommends -o DPkg::Lock::Timeout=120",
                        missing));
            } else if (programs.contains("dnf")) {
                commands.add(words("dnf install --assumeyes", missing));
            } else if (programs.contains("zypper")) {
                commands.add(words("zypper --non-interactive install", missing));
            }
        }
        return new BuilderPackages(missing, List.copyOf(commands));
    }

    private static List<String> words(String command, List<String> packages) {
        return Stream.concat(Stream.of(command.split(" ")), packages.stream()).toList();
    }

    /** Returns a warning if the packages are still missing. An agent without them runs everything but builds. */
    public Optional<String> install() throws InterruptedException {
        try {
            if (commands.isEmpty() && !missing.isEmpty()) {
                throw new IOException("this host has no apt-get, dnf or zypper");
            }
            for (var command : commands) {
                HostCommands.run(command.toArray(String[]::new));
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(
                    "Cannot install %s: %s%nThis agent builds no images until you install them and repeat this command."
                            .formatted(String.join(", ", missing), e.getMessage()));
        }
    }
}
