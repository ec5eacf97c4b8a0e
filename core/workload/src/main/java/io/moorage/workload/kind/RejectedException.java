package io.moorage.workload.kind;

import io.moorage.api.Experimental;
import io.moorage.api.scheduler.Response;
import io.moorage.workload.http.Answer;

/** Rejects a request to a {@link WorkloadKind}. Throw it before changing any state. */
@Experimental(since = "0.2")
public final class RejectedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Response response;

    /** Creates a rejection with an HTTP status, such as 409 or 422, and a message for the user. */
    public RejectedException(int status, String message) {
        this(Answer.message(status, message));
    }

    public RejectedException(Response response) {
        super("HTTP " + response.status(), null, false, false);
        this.response = response;
    }

    Response response() {
        return response;
    }
}
