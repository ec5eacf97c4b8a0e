package io.moorage.server.setup.host;

/** A service that {@code moor setup} installs. They start in this order. */
public enum HostService {
    master("moorage"),
    agent("root"),
    ingress("moorage-ingress");

    private final String user;

    HostService(String user) {
        this.user = user;
    }

    public String user() {
        return user;
    }

    public String unit() {
        return "moorage-" + name() + ".service";
    }
}
