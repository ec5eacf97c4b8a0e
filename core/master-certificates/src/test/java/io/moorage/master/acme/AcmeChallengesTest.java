package io.moorage.master.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.protocol.api.AcmeApi;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AcmeChallengesTest {
    private final AtomicLong nanos = new AtomicLong();
    private final AcmeChallenges challenges = new AcmeChallenges(nanos::get);
    private final long added = challenges.add(new Role("red"), new AcmeApi.AcmeChallenge("a.test", "t", "t.key"));
    private final String version = challenges.list(true, role -> true).version();

    @Test
    void shouldWaitUntilEveryIngressHasTheChallenge() {
        challenges.report("one", version);
        assertThat(challenges.ready(added))
                .as("others may not have found this leader")
                .isFalse();
        nanos.set(AcmeChallenges.SETTLING.toNanos());
        challenges.report("two", "earlier-leader.99");
        assertThat(challenges.ready(added)).isFalse();
        challenges.report("two", version);
        assertThat(challenges.ready(added)).isTrue();
    }

    @Test
    void shouldLimitTheIngressesAndTheWaitForThem() {
        IntStream.rangeClosed(0, AcmeChallenges.INGRESSES_MAX).forEach(i -> challenges.report("i" + i, version));
        nanos.set(AcmeChallenges.SETTLING.toNanos());
        assertThat(challenges.ingresses()).isEqualTo(AcmeChallenges.INGRESSES_MAX);
        assertThat(challenges.ready(added)).isFalse();
        nanos.set(AcmeChallenges.SILENCE_MAX.toNanos());
        challenges.report("stuck", "");
        assertThat(challenges.ingresses()).isOne();
        assertThat(challenges.ready(added)).isTrue();
    }

    @Test
    void shouldListOnlyOpenChallengesOfVisibleRoles() {
        assertThat(challenges.list(true, new Role("red")::equals).challenges()).hasSize(1);
        assertThat(challenges.list(true, new Role("blue")::equals).challenges()).isEmpty();
        challenges.remove(added);
        assertThat(challenges.list(true, role -> true).challenges()).isEmpty();
    }
}
