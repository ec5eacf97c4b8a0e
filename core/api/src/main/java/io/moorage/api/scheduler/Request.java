package io.moorage.api.scheduler;

import io.moorage.api.Blob;
import io.moorage.api.Stable;
import io.moorage.api.tenancy.Requester;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A fully buffered HTTP request.
 *
 * @param method the method in upper case
 * @param path the decoded path, without the query
 * @param query the decoded parameters, each with all its values in order
 * @param headers the last value of each header, by lower-case name
 * @param body the body; requests with more than {@link #BODY_BYTES_MAX} bytes never reach the scheduler
 * @param caller the authenticated caller; see {@link SchedulerDescription#withTenancy}
 */
@Stable
public record Request(
        String method,
        String path,
        Map<String, List<String>> query,
        Map<String, String> headers,
        Blob body,

        Requester caller) {
    public static final int BODY_BYTES_MAX = 8 * 1024 * 1024;

    /** The header in which the master passes the IP address of its peer, which may be a proxy or a standby master. */
    public static final String CLIENT_ADDRESS_HEADER = "x-moor-client-address";

    /** The header with which Moorage's own clients mark their requests. */
    public static final String NATIVE_CLIENT_HEADER = "x-moor-client";

    public Request {
        query = Collections.unmodifiableMap(new LinkedHashMap<>(query));
        headers = Map.copyOf(headers);
        caller = caller == null ? Requester.UNRESTRICTED : caller;
    }

    /** Creates a request of an unrestricted caller. */
    public Request(
            String method, String path, Map<String, List<String>> query, Map<String, String> headers, Blob body) {
        this(method, path, query, headers, body, Requester.UNRESTRICTED);
    }
}
