package io.moorage.api.scheduler;

import io.moorage.api.Blob;
import io.moorage.api.Stable;
import java.util.Map;

/** An HTTP response. If its batch also stores state, the response is sent after the commit. */
@Stable
public record Response(int status, Map<String, String> headers, Blob body) {
    public Response {
        headers = Map.copyOf(headers);
    }
}
