package io.moorage.master.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CallerTest {
    private static final Caller ENG =
            new Caller(Optional.of("ann"), List.of(new Role("eng")), false, false, Optional.of("t"));

    private static FrameworkInfo framework(String principal, String... roles) {
        var in = List.of(roles).stream().map(Role::new).toList();
        return new FrameworkInfo("f", "root", in, Duration.ZERO, Set.of(FrameworkCapability.MULTI_ROLE), "", "")
                .ofPrincipal(Optional.of(principal));
    }

    @Test
    void shouldBeConfinedToFrameworksThatAreWhollyInItsRoles() {
        assertThat(ENG.within(framework("bob", "eng", "eng/web"))).isTrue();
        assertThat(ENG.within(framework("bob", "eng", "ops"))).isFalse();
        assertThat(Caller.of("root").within(framework("bob", "ops"))).isTrue();
    }

    @Test
    void shouldHaveNoPartInAFrameworkWithoutRolesButItsOwn() {
        assertThat(ENG.within(framework("bob"))).isFalse();
        assertThat(ENG.within(framework("ann"))).isTrue();
    }

    @Test
    void shouldNameTheRolesOfAConfinedTokenInADenial() {
        var confined = new Caller(Optional.of("ann"), List.of(new Role("red")), false, false, Optional.of("t1"));

        assertThat(confined.denialAdvice()).contains("limited to the roles [red]");
        assertThat(Caller.of("ops").denialAdvice()).contains("ACLs").doesNotContain("token");
    }

    @Test
    void shouldNameAReadOnlyTokenAsTheCauseOfADeniedWriteOnly() {
        var roles = List.of(new Role("red"));
        var reader = new Caller(Optional.of("ann"), roles, true, false, Optional.of("t1"));
        var writer = new Caller(Optional.of("ann"), roles, false, false, Optional.of("t2"));

        assertThat(reader.writeDenialAdvice()).contains("read-only").doesNotContain("red");
        assertThat(reader.denialAdvice()).contains("[red]").doesNotContain("read-only");
        assertThat(writer.writeDenialAdvice()).contains("[red]");
        assertThat(Caller.VISITOR.writeDenialAdvice()).doesNotContain("token");
    }
}
