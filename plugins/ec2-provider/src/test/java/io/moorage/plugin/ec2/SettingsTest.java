package io.moorage.plugin.ec2;

import static io.moorage.plugin.ec2.Pools.ON_DEMAND;
import static io.moorage.plugin.ec2.Pools.pool;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.machine.MachineType;
import io.moorage.api.machine.ProviderContext;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsTest {
    @ParameterizedTest
    @CsvSource({
        "region, Ireland!",
        "endpoint, ftp://localhost",
        "endpoint, not a URL",
        "defaultCredentials, perhaps",
        "sessionToken, two words",
        "launchTemplate, a;b",
        "launchTemplateVersion, newest",
        "instanceType, huge",
        "subnetId, 'subnet-1,subnet-2'",
        "subnet, subnet-1"
    })
    void shouldNameAnInvalidSettingButNotItsValue(String name, String value) {
        assertThat(check(pool("c", name, value), ON_DEMAND))
                .singleElement()
                .asString()
                .contains("'" + name + "'")
                .doesNotContain(value);
    }

    @Test
    void shouldRequireARegionCredentialsAndATemplate() {
        assertThat(check(new ProviderContext("c", "p", Map.of()), ON_DEMAND))
                .satisfiesExactly(
                        problem -> assertThat(problem).contains("'region'"),
                        problem -> assertThat(problem).startsWith("Credentials are missing"),
                        problem -> assertThat(problem).startsWith("Type 'small' has no launch template"));
    }

    @Test
    void shouldRejectKeysTogetherWithTheDefaultChain() {
        assertThat(check(pool("c", "defaultCredentials", "true"), ON_DEMAND))
                .singleElement()
                .asString()
                .contains("excludes");
    }

    @Test
    void shouldNotLetATypeChangeTheAccount() {
        assertThat(check(pool("c"), Pools.type(false, Map.of("region", "us-east-1"))))
                .singleElement()
                .asString()
                .startsWith("Setting 'region' of type 'small' is unknown");
    }

    @Test
    void shouldLimitTheBootScript() {
        var longest = "x".repeat(LaunchSettings.BOOT_SCRIPT_BYTES_MAX - "''".length());

        assertThat(check(pool("c", "bootScript", longest), ON_DEMAND)).isEmpty();
        assertThat(check(pool("c", "bootScript", longest + "x"), ON_DEMAND)).hasSize(1);
    }

    private static List<String> check(ProviderContext pool, MachineType type) {
        return new Ec2Provider().check(pool, List.of(type));
    }

    @Test
    void shouldIncludeTheModuleWithWhichTheDefaultCredentialsAssumeARole() {
        var factory = "/software/amazon/awssdk/services/sts/internal/StsWebIdentityCredentialsProviderFactory.class";

        assertThat(Account.class.getResource(factory)).isNotNull();
    }
}
