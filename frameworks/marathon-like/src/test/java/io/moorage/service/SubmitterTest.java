package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import io.moorage.api.TaskToken;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.UserAcl;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A task's token names its submitter, so that revoking that person ends it. */
class SubmitterTest extends FormatScenario {
    @ParameterizedTest
    @ValueSource(strings = {"'command':'x','token':'read'", "'containers':{'main':{'command':'x','token':'read'}}"})
    void shouldNameASubmitterAfterAFailoverAndAChangedCount(String fields) {
        host.actAs(person("ann"));
        start(fields);
        var first = running().getFirst();

        host.restart();
        pass(3);
        host.update(first, TaskState.TASK_FAILED, Optional.empty(), Optional.empty());
        pass(20);

        assertThat(running()).doesNotContain(first);
        assertThat(submitters()).containsExactly("ann#0");

        host.actAs(person("bob"));
        run(fields + ",'instances':2", 200);
        pass(3);

        assertThat(submitters()).hasSize(2).isSubsetOf("ann#0", "bob#0");
    }

    private List<String> submitters() {
        return host.live().stream()
                .map(task -> TaskToken.submitterOf(task.info()).orElse("nobody"))
                .toList();
    }

    private static Requester person(String name) {
        return new Requester(
                Optional.of(name), List.of(), LaunchPolicy.NONE, UserAcl.ANY.withSubmitter(Optional.of(name + "#0")));
    }
}
