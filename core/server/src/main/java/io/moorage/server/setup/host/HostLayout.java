package io.moorage.server.setup.host;

import java.nio.file.Path;

/** The paths of a host's files, which are those of the Debian package. */
public record HostLayout(Path root) {
    /** Returns false for a trial below another directory, which gets no users and no units. */
    public boolean isSystem() {
        return root.getNameCount() == 0;
    }

    public Path etc(String name) {
        return root.resolve("etc/moor").resolve(name);
    }

    public Path config(HostService service) {
        return etc(service + ".properties");
    }

    public Path data(HostService service) {
        return root.resolve("var/lib/moorage/" + service);
    }

    public Path home(HostService service) {
        return service == HostService.ingress ? data(service) : root.resolve("var/cache/moorage/" + service);
    }

    public Path localStore() {
        return root.resolve("var/lib/moorage/store");
    }
}
