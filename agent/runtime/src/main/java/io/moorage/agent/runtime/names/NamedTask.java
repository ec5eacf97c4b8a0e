package io.moorage.agent.runtime.names;

import io.moorage.agent.runtime.forwarder.ForwarderDirectory;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Caller;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Grant;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Network;
import io.moorage.agent.runtime.forwarder.ForwardingTable.User;
import io.moorage.api.Role;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;

/**
 * A task that has service names. It is stored, so that it keeps them before its runtime has recovered.
 *
 * @param pid 0 until it has started
 */
record NamedTask(Role role, long pid, Optional<Caller> caller, Optional<Path> hostsFile, Aliases aliases) {
    private static final String VERSION = "1";

    NamedTask(Role role) {
        this(role, 0, Optional.empty(), Optional.empty(), Aliases.NONE);
    }

    NamedTask withPid(long started) {
        return new NamedTask(role, started, caller, hostsFile, aliases);
    }

    NamedTask withCaller(Caller other) {
        return new NamedTask(role, pid, Optional.of(other), hostsFile, aliases);
    }

    NamedTask withHostsFile(Path file) {
        return new NamedTask(role, pid, caller, Optional.of(file), aliases);
    }

    NamedTask withAliases(Aliases given) {
        return new NamedTask(role, pid, caller, hostsFile, given);
    }

    Optional<Grant> grant() {
        return caller.map(who -> new Grant(who, ownView().orElse(role.value())));
    }

    /** Returns the name of the forwarder's view for a task that sees less than its role. No role begins with a slash. */
    Optional<String> ownView() {
        return caller.filter(who -> who instanceof Network && !aliases.hidden().isEmpty())
                .map(any -> "/"
                        + UUID.nameUUIDFromBytes(String.join("\n", role.value(), aliases.hidden(), aliases.text())
                                .getBytes(StandardCharsets.UTF_8)));
    }

    void save(Path file) throws IOException {
        var properties = new Properties();
        properties.setProperty("version", VERSION);
        properties.setProperty("role", role.value());
        properties.setProperty("pid", Long.toString(pid));
        properties.setProperty("aliases", aliases.text());
        properties.setProperty("hidden", aliases.hidden());
        hostsFile.ifPresent(path -> properties.setProperty("hosts", path.toString()));
        caller.ifPresent(who -> {
            switch (who) {
                case User user -> properties.setProperty("uid", Integer.toString(user.uid()));
                case Network network -> {
                    properties.setProperty("inode", Long.toString(network.inode()));
                    properties.setProperty("network", network.path());
                }
            }
        });
        var text = new StringWriter();
        properties.store(text, null);
        ForwarderDirectory.replace(file, text.toString());
    }

    static NamedTask load(Path file) throws IOException {
        var properties = new Properties();
        try {
            properties.load(new StringReader(Files.readString(file)));
            if (!VERSION.equals(properties.getProperty("version"))) {
                throw new IOException("it is damaged or from a newer version");
            }
            var user = Optional.ofNullable(properties.getProperty("uid"))
                    .<Caller>map(uid -> new User(Integer.parseInt(uid)));
            return new NamedTask(
                    new Role(properties.getProperty("role", "")),
                    Long.parseLong(properties.getProperty("pid", "")),
                    user.or(() -> Optional.ofNullable(properties.getProperty("network"))
                            .map(path -> new Network(Long.parseLong(properties.getProperty("inode", "")), path))),
                    Optional.ofNullable(properties.getProperty("hosts")).map(Path::of),
                    new Aliases(properties.getProperty("aliases", ""), properties.getProperty("hidden", "")));
        } catch (IllegalArgumentException e) {
            throw new IOException("it is damaged", e);
        }
    }
}
