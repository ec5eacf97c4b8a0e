package io.moorage.master.lists;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.TokenScope;
import io.moorage.engine.change.IssuedToken;
import io.moorage.master.identity.ProxyPolls;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IngressProblemsTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final AtomicLong nanos = new AtomicLong();
    private final ProxyPolls polls = new ProxyPolls(nanos::get);
    private final IssuedToken credential =
            new IssuedToken("c", "edge", List.of(), true, START, IssuedToken.NEVER, Optional.of(TokenScope.INGRESS));
    private final IssuedToken session = credential.session("s", START);

    private String after(long seconds, IssuedToken... stored) {
        var now = START.plusNanos(nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds)));
        var tokens = Stream.of(stored).collect(Collectors.toMap(IssuedToken::id, token -> token));
        return new IngressProblems(polls, tokens, now)
                .find().stream().map(problem -> problem.toJson().toString()).collect(Collectors.joining());
    }

    @Test
    void shouldReportAnOrdinaryTokenUntilACredentialReplacesIt() {
        var token = new IssuedToken("t", "edge", List.of(new Role("red")), false, START, START.plusSeconds(30));
        polls.polled(token);

        assertThat(after(1, token)).contains("warning", "moor token create edge --renewing ingress --role red");
        assertThat(after(30)).contains("critical", "expired at 2026-01-01T00:00:30Z");
        polls.polled(session);
        assertThat(after(1, credential, session)).isEmpty();
    }

    @Test
    void shouldReportASilentIngressAlsoAfterAFailoverUntilItIsRevoked() {
        assertThat(after(600, credential)).as("never started").isEmpty();
        polls.polled(session);
        assertThat(after(59, credential, session)).isEmpty();
        assertThat(after(2, credential, session)).containsOnlyOnce("Ingress 'edge' has stopped polling");
        assertThat(after(0)).isEmpty();

        polls.reset();

        assertThat(after(59, credential, session)).isEmpty();
        assertThat(after(2, credential, session)).contains("moor token revoke -- c");
    }

    @Test
    void shouldKeepALimitedNumberOfPrincipals() {
        for (int i = 0; i <= 1_000; i++) {
            polls.polled(new IssuedToken("t", "p" + i, List.of(), false, START, IssuedToken.NEVER));
        }

        assertThat(polls.latest()).hasSize(1_000).doesNotContainKey("p0");
    }
}
