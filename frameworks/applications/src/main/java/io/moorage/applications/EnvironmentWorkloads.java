package io.moorage.applications;

import io.moorage.api.Role;
import io.moorage.api.tenancy.Environment;
import io.moorage.workload.child.ChildMessage;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Outcome;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Removes what an expired environment's tasks and users have submitted in its roles, beside its parts. */
final class EnvironmentWorkloads {
    private EnvironmentWorkloads() {}

    /** Returns what remains to be done. A kind may keep a finished workload in its list, so each is removed only once. */
    static Optional<String> remove(Set<String> roles, Context context) {
        var environment = Environment.ofId(context.id());
        boolean done = true;
        for (var role : roles) {
            var list = context.call(
                    "GET",
                    "/moorage/v1/lists/workloads",
                    Map.of("role", role, "limit", "500"),
                    JsonText.object(),
                    Duration.ofSeconds(1));
            done &= list.isPresent();
            for (var item : list.filter(Outcome::succeeded)
                    .map(Outcome::json)
                    .orElseGet(JsonText::object)
                    .path("items")) {
                var name = item.path("kind").asText() + "/"
                        + ChildMessage.relative(item.path("id").asText());
                if (!name.equals(ApplicationOperator.KIND + "/" + context.id())
                        && Environment.of(new Role(item.path("role").asText())).equals(environment)) {
                    done &= context.call(
                                    "DELETE",
                                    "/moorage/v1/workloads/" + name,
                                    Map.of("force", "true"),
                                    JsonText.object())
                            .isPresent();
                }
            }
        }
        return done ? Optional.empty() : Optional.of("Removing the other workloads of its role.");
    }
}
