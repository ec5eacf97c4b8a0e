package io.moorage.trust;

/** What a process may act as. It stands in its certificate, and nobody takes its word for it. */
public enum PeerRole {
    /** Decides; has the cluster secret, so it makes its certificates itself. */
    MASTER,
    /** Runs tasks; has nothing but its own certificate. */
    AGENT,
    /** The key of an operator's HTTPS certificate. It identifies a master as a server, and grants nothing as a client. */
    HTTPS;

    String word() {
        return name().toLowerCase(java.util.Locale.ROOT);
    }
}
