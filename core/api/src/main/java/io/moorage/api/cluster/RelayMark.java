package io.moorage.api.cluster;

import io.moorage.api.Internal;

/**
 * The marks of traffic that Moorage sends for somebody else. Its socket belongs to the cluster's owner, so without a mark a master or
 * agent on loopback would serve it with the owner's rights.
 */
@Internal
public final class RelayMark {
    /** The traffic class of a loopback socket, set before its first byte. DSCP 11 is for local use (RFC 2474, section 6). */
    public static final int TRAFFIC_CLASS = 11 << 2;

    /** The header of an HTTP request (RFC 9110, section 7.6.3). */
    public static final String HEADER = "Via";

    public static final String HEADER_VALUE = "1.1 moorage";

    private RelayMark() {}
}
