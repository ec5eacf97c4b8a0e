package io.moorage.engine.command.tokens;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.Scene;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is known of tokens outlives masters, and no longer than it must. */
class TokenTest {
    private static final Ticket TICKET = new Ticket(7);

    private final Scene scene = new Scene();

    private Effect issue(String id, Duration life) {
        var now = scene.now();
        scene.submit(new Command.IssueToken(TICKET, new IssuedToken(id, "ann", List.of(), false, now, now.plus(life))));
        return scene.answers().getLast();
    }

    private Effect revoke(String id) {
        scene.submit(new Command.RevokeToken(TICKET, id));
        return scene.answers().getLast();
    }

    @Test
    void shouldKeepWhatIsIssuedAndForgetWhatIsRevoked() {
        // given
        assertThat(issue("a", Duration.ofHours(1))).isEqualTo(new Effect.Confirm(TICKET));
        assertThat(issue("b", Duration.ofHours(1))).isEqualTo(new Effect.Confirm(TICKET));

        // when
        assertThat(revoke("a")).isEqualTo(new Effect.Confirm(TICKET));
        scene.takeOver();

        // then
        assertThat(scene.state().decided().tokens()).containsOnlyKeys("b", "revoked.a");
        assertThat(revoke("revoked.a")).isInstanceOf(Effect.Refuse.class);
        assertThat(revoke("a"))
                .isInstanceOfSatisfying(
                        Effect.Refuse.class,
                        refused -> assertThat(refused.sentence()).contains("'a'"));
    }

    @Test
    void shouldForgetWhatHasExpiredWithTheNextOne() {
        // given
        issue("short", Duration.ofMinutes(1));
        issue("long", Duration.ofHours(1));
        scene.advance(Duration.ofMinutes(2));

        // when
        issue("new", Duration.ofMinutes(1));

        // then
        assertThat(scene.state().decided().tokens()).containsOnlyKeys("long", "new");
    }

    @Test
    void shouldBoundThoseThatAreValid() {
        // given
        for (int i = 0; i < IssueTokenHandler.MAX; i++) {
            issue("t" + i, Duration.ofMinutes(1));
        }

        // when / then
        assertThat(issue("more", Duration.ofMinutes(1))).isInstanceOf(Effect.Refuse.class);
        scene.advance(Duration.ofMinutes(2));
        assertThat(issue("more", Duration.ofMinutes(1))).isEqualTo(new Effect.Confirm(TICKET));
    }
}
