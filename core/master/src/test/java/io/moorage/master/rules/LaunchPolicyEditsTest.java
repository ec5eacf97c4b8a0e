package io.moorage.master.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Role;
import io.moorage.master.identity.LaunchPolicyReader;
import io.moorage.master.identity.RuleContent;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LaunchPolicyEditsTest {
    private static JsonObject grant(String policy, String role) {
        return new JsonObject(LaunchPolicyEdits.grant(policy, new Role(role), List.of("a.example.org"), List.of())
                        .orElseThrow())
                .getJsonObject("roles");
    }

    @Test
    void shouldAllowImageUsersOnlyForTheTeamAndBehindTheFirewall() {
        var red = new Role("red");
        var policy = LaunchPolicyReader.read(LaunchPolicyEdits.allowImageUsers("{\"protect_services\": {}}", red)
                .orElseThrow());

        assertThat(policy.imageUsers()).containsExactly(red);
        assertThat(LaunchPolicyEdits.allowImageUsers("{}", red)).isEmpty();
        assertThat(LaunchPolicyEdits.allowImageUsers(RuleContent.PROTECT_SERVICES.text(), red))
                .isEmpty();
        assertThatThrownBy(() -> LaunchPolicyReader.read("{\"image_users\": [\"red\"]}"))
                .hasMessageContaining("needs 'protect_services'");
        assertThatThrownBy(() -> LaunchPolicyReader.read("{\"protect_services\": {}, \"image_users\": [\"a b\"]}"))
                .hasMessageContaining("a list of role names");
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

    @ParameterizedTest
    @CsvSource({
        "shop, /shop/db",
        "shop, /db-shop",
        "shop, /db.shop",
        "shop, shop-report",
        "Data_Eng, /data-eng/db",
        "eng/web, /eng/web/db"
    })
    void shouldReserveATeamsNameOnce(String team, String id) {
        var text = LaunchPolicyEdits.reserveIds("{}", new Role(team), List.of()).orElseThrow();

        assertThat(LaunchPolicyReader.read(text).idViolation(new Role("blue"), id))
                .isPresent();
        assertThat(LaunchPolicyReader.read(text).idViolation(new Role(team), id))
                .isEmpty();
        assertThat(LaunchPolicyEdits.reserveIds(text, new Role(team), List.of()))
                .isEmpty();
    }
}
