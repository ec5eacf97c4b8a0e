package io.moorage.protocol;

/**
 * What a caller needs in order to use an operation. The master checks it before the handler runs, and it selects the
 * default {@link StandbyMode}.
 */
public enum Permission {
    /** Nothing. The response reveals no more than a load balancer or a login page needs. */
    PUBLIC(Scheme.NONE),
    /** The handler checks a credential of its own: a certificate, a join token, a ticket or a link's first message. */
    OWN_CREDENTIAL(Scheme.NONE),
    /** A master's certificate or, without a cluster secret, a connection from the local owner. */
    MASTER(Scheme.NONE),

    /** Any valid token. The handler shows only what the caller may see. */
    READ(Scheme.NATIVE),

    /** The same, for a read whose input needs a body. The handler changes nothing, so the request is not audited. */
    COMPUTE(Scheme.NATIVE),
    /** A token that is not read-only. The command, or else the handler, is authorized for the object that it changes. */
    WRITE(Scheme.NATIVE),
    /** Any valid token, even a read-only one. The handler changes nothing but that token. */
    OWN_TOKEN(Scheme.NATIVE),
    /** A renewing credential in place of a token. The handler checks it, even where the local owner needs no token. */
    RENEWING_CREDENTIAL(Scheme.NATIVE),
    /** The ACL {@code get_endpoints} for the operation's path. */
    METRICS(Scheme.NATIVE),
    /** Access to {@code /metrics} and to all tasks. */
    AGENT_METRICS(Scheme.NATIVE),
    /** The ACL {@code manage_plugins}, for the path parameter {@code pluginId} if there is one. */
    MANAGE_PLUGINS(Scheme.NATIVE),
    /** The right to manage all plugins, because a master runs plugins and holds all state. */
    MANAGE_MASTERS(Scheme.NATIVE),
    /** The right to view everything and to manage all plugins and tokens. */
    MANAGE_BACKUPS(Scheme.NATIVE),
    /** The same rights, or the master's secret even where the local owner needs no token. */
    MANAGE_RULES(Scheme.NATIVE),
    /** Any valid token. The handler authorizes and audits the request for the plugin that serves the path. */
    PLUGIN(Scheme.NATIVE),

    /** Mesos' read-only realm. */
    MESOS_READ(Scheme.MESOS),
    /** Mesos' read-write realm. The handler authorizes and audits the call in the body. */
    MESOS_WRITE(Scheme.MESOS),
    /** Mesos' scheduler realm. */
    MESOS_FRAMEWORK(Scheme.MESOS),
    /** Mesos' read-only realm, and the ACL {@code get_endpoints} for the path. */
    MESOS_READ_ENDPOINT(Scheme.MESOS),
    /** The same in the read-write realm, for a path that changes something on GET. */
    MESOS_WRITE_ENDPOINT(Scheme.MESOS),
    /** Mesos' read-only realm, and the ACL {@code access_mesos_logs}. */
    MESOS_LOGS(Scheme.MESOS);

    /** How callers authenticate, and in which format they are rejected. */
    public enum Scheme {
        NONE,
        NATIVE,
        MESOS
    }

    private final Scheme scheme;

    Permission(Scheme scheme) {
        this.scheme = scheme;
    }

    public Scheme scheme() {
        return scheme;
    }
}
