package io.moorage.agent.daemon.http;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.endpoints.ClassicJson;
import io.moorage.wire.Message;
import io.moorage.wire.StatusMessages;
import io.moorage.wire.scheduler.FrameworkMessages;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A framework as an agent knows it: by what came with its tasks.
 *
 * @param info as it was when the newest of them was launched; absent if that was by a master that did not say it
 */
record FrameworkView(String id, Optional<FrameworkInfo> info) {
    /** Who a task runs as that says nothing of it. */
    private static final String USER = System.getProperty("user.name", "");

    private static final double MILLIS = 1_000;

    /** Describes a framework as the most recent launch of its executors did. */
    static FrameworkView of(String id, List<ExecutorView> executors) {
        return new FrameworkView(
                id,
                executors.stream()
                        .filter(executor -> executor.terms().framework().isPresent())
                        .max(Comparator.comparing(ExecutorView::since))
                        .flatMap(executor -> executor.terms().framework()));
    }

    Message message() {
        return info.map(known -> FrameworkMessages.write(new FrameworkId(id), known))
                .orElseGet(() -> newMessage("FrameworkInfo")
                        .set("user", USER)
                        .set("name", "")
                        .set("id", StatusMessages.id("FrameworkID", new FrameworkId(id)))
                        .build());
    }

    /** The first fields of an object, in which its executors follow. */
    void write(ClassicJson out) throws IOException {
        out.text("id", id)
                .text("name", info.map(FrameworkInfo::name).orElse(""))
                .text("user", info.map(FrameworkInfo::user).orElse(USER))
                .decimal(
                        "failover_timeout",
                        info.map(known -> known.failoverTimeout().toMillis() / MILLIS)
                                .orElse(0.0))
                .flag(
                        "checkpoint",
                        info.map(known -> known.profile().checkpoint()).orElse(true))
                .text("hostname", info.map(FrameworkInfo::hostname).orElse(""));
        if (info.isPresent()) {
            var known = info.get();
            if (known.principal().isPresent()) {
                out.text("principal", known.principal().get());
            }
            if (known.capabilities().contains(FrameworkCapability.MULTI_ROLE)) {
                out.texts("roles", known.roles().stream().map(Role::value).toList());
            } else {
                out.text("role", known.roles().getFirst().value());
            }
        }
    }
}
