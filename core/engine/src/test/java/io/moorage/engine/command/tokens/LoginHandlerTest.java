package io.moorage.engine.command.tokens;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.Scene;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LoginHandlerTest {
    private static final Ticket TICKET = new Ticket(7);

    private final Scene scene = new Scene();

    private String submit(Command command) {
        scene.submit(command);
        return scene.answers().getLast() instanceof Effect.Refuse refused ? refused.sentence() : "ok";
    }

    private IssuedToken token(String id, String principal) {
        return new IssuedToken(
                id, principal, List.of(), false, scene.now(), scene.now().plus(Duration.ofHours(12)));
    }

    private String signIn(String user, String id) {
        return submit(new Command.IssueToken(TICKET, token(id, "sso:" + user), Optional.of(id)));
    }

    @Test
    void shouldGiveOneTokenForAnAttemptEvenAfterARevocationAndAFailover() {
        assertThat(signIn("ann", "a")).isEqualTo("ok");
        assertThat(submit(new Command.RevokeToken(TICKET, "a"))).isEqualTo("ok");
        assertThat(submit(new Command.RevokeToken(TICKET, IssuedToken.markerId("a"))))
                .contains("does not exist");

        scene.takeOver();
        scene.advance(LoginHandler.ATTEMPT_LIFETIME);
        signIn("bob", "b");

        assertThat(signIn("ann", "a")).isEqualTo(LoginHandler.ALREADY_USED);
    }

    @Test
    void shouldReplaceAUsersOldestTokenAndLimitItsSignIns() {
        signIn("bob", "b");
        for (int i = 0; i < LoginHandler.USER_MARKERS_MAX; i++) {
            scene.advance(Duration.ofSeconds(1));
            assertThat(signIn("ann", "a" + i)).isEqualTo("ok");
        }

        assertThat(signIn("ann", "more")).contains("too many sign-ins");
        assertThat(signIn("bob", "b2")).isEqualTo("ok");
        scene.advance(LoginHandler.MARKER_LIFETIME);
        assertThat(signIn("ann", "more")).isEqualTo("ok");
        assertThat(scene.state().decided().tokens())
                .hasSize(LoginHandler.USER_TOKENS_MAX + 3)
                .containsKeys("b", "b2", "a21", "more", IssuedToken.markerId("more"));
    }

    @Test
    @Tag("full")
    @Tag("simulation")
    void shouldLimitSignInsApartFromOperatorsTokens() {
        for (int i = 0; i < LoginHandler.TOKENS_MAX; i++) {
            assertThat(signIn("user" + i, "t" + i)).isEqualTo("ok");
        }

        assertThat(signIn("ann", "more")).contains("too many sign-ins");
        scene.advance(LoginHandler.MARKER_LIFETIME);
        assertThat(signIn("ann", "more")).contains("limit of 2000 valid sign-ins");
        assertThat(submit(new Command.IssueToken(TICKET, token("own", "ops")))).isEqualTo("ok");
    }
}
