package io.moorage.cli.roles;

import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.protocol.api.RoleApi;
import io.moorage.protocol.api.SharingApi;
import io.moorage.protocol.api.SharingApi.PreemptionFlags;
import java.util.List;
import java.util.Optional;

/** Compares the master's flags for preemption with the settings of the roles. */
public final class PreemptionCheck {
    static final String OFF =
            "No task is preempted, because the master runs without --preempt-after and --fair-share-after.";

    private PreemptionCheck() {}

    /** Returns empty if the master hides its flags from the caller. */
    static Optional<PreemptionFlags> flags(MasterClient master) {
        return read(master, ApiRequest.of(SharingApi.GET_SHARES).query("limit", 0))
                .flatMap(SharingApi.Shares::preemption);
    }

    /** Returns a warning if only one of the two things that preemption needs is set. */
    public static Optional<String> warning(MasterClient master) {
        return flags(master)
                .flatMap(flags -> read(master, ApiRequest.of(RoleApi.LIST_PRIORITIES))
                        .flatMap(list -> warning(flags, list.priorities())));
    }

    static Optional<String> warning(PreemptionFlags flags, List<RoleApi.Priority> priorities) {
        var preemptible =
                priorities.stream().filter(RoleApi.Priority::preemptible).findFirst();
        if (!flags.enabled()) {
            return preemptible.map(one -> "role '%s' is preemptible. %s".formatted(one.role(), OFF));
        }
        return preemptible.isPresent()
                ? Optional.empty()
                : Optional.of(
                        "preemption is on, but applies only to tasks with the label preemptible=true. Add a role with 'moor priority set ROLE 0 --preemptible'.");
    }

    private static <R> Optional<R> read(MasterClient master, ApiRequest<?, R> request) {
        try {
            return Optional.of(master.send(request)).filter(Answer::ok).map(request::read);
        } catch (FailedException unavailable) {
            return Optional.empty();
        }
    }
}
