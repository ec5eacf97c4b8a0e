package io.moorage.master.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.master.identity.RuleContent;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class LaunchPolicyEditsTest {
    private static JsonObject grant(String policy, String role) {
        return new JsonObject(LaunchPolicyEdits.grant(policy, new Role(role), List.of("a.example.org"), List.of())
                        .orElseThrow())
                .getJsonObject("roles");
    }

    @Test
    void shouldNameWhatAReplacementDrops() {
        var policy = LaunchPolicyEdits.admitIngress(RuleContent.PROTECT_SERVICES.text(), "10.0.0.1")
                .orElseThrow();

        assertThat(LaunchPolicyEdits.dropped(policy, "{}"))
                .containsExactly("'protect_services'", "the ingress 10.0.0.1");
        assertThat(LaunchPolicyEdits.dropped(policy, policy)).isEmpty();
    }

    @Test
    void shouldKeepTheRulesThatARoleHadFromAnAncestorOrTheDefault() {
        var policy = "{\"default\": {\"exec\": false}, \"roles\": {\"red\": {\"users\": [\"www\"]}}}";

        assertThat(grant(policy, "blue").getJsonObject("blue").fieldNames()).containsExactly("exec", "proxy_hosts");
        assertThat(grant(policy, "red/web").getJsonObject("red/web").fieldNames())
                .containsExactly("users", "proxy_hosts");
        assertThat(grant(policy, "red/web").getJsonObject("red").fieldNames()).containsExactly("users");
    }

    @Test
    void shouldChangeNothingThatIsAllowedAlready() {
        assertThat(LaunchPolicyEdits.grant(
                        "{\"default\": {\"unrestricted\": true}}", new Role("red"), List.of("a"), List.of()))
                .isEmpty();
        assertThat(LaunchPolicyEdits.admitIngress("{}", "10.0.0.1")).isEmpty();
        var once = LaunchPolicyEdits.admitIngress(RuleContent.PROTECT_SERVICES.text(), "10.0.0.1")
                .orElseThrow();
        assertThat(LaunchPolicyEdits.admitIngress(once, "10.0.0.1")).isEmpty();
    }
}
