package io.moorage.service.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.framework.model.Result;
import io.moorage.workload.json.JsonText;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RetainedFieldsTest {
    private static final Role RED = new Role("red");
    private static final Requester TENANT = Requester.of(List.of(RED), LaunchPolicy.NONE);

    @Test
    void shouldNotReportTheRoleAndUserThatATenantGetsByDefault() {
        var user = TENANT.defaultUser(RED).orElseThrow();

        assertThat(retained(user, TENANT)).isEmpty();
        assertThat(retained("postgres", TENANT)).containsExactly("user");
        assertThat(retained(user, Requester.UNRESTRICTED)).containsExactlyInAnyOrder("role", "user");
    }

    private static List<String> retained(String user, Requester caller) {
        var update = JsonText.object().put("id", "/web").put("cmd", "true");
        var stored = AppReader.read(update.deepCopy().put("role", "red").put("user", user), Optional.empty());
        return RetainedFields.of(((Result.Ok<AppDefinition>) stored).value(), update, caller);
    }
}
