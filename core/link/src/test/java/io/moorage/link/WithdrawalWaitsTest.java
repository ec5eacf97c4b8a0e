package io.moorage.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WithdrawalWaitsTest {
    private final WithdrawalWaits waits = new WithdrawalWaits();
    private final Map<Long, ToAgent.CheckWithdrawals> questions = new HashMap<>();
    private final List<IoEvent> results = new ArrayList<>();
    private Instant now = Instant.EPOCH;

    @Test
    void shouldCompleteEachWaitOnceNoAgentUsesItsAddress() {
        add("a");
        add("b");
        poll(1L, 2L);
        respond(1, "");
        poll(1L, 2L);
        assertThat(results).isEmpty();

        respond(2, "a");
        poll(1L, 2L);
        assertThat(results).containsExactly(new IoEvent.Withdrawn("b", true));
        assertThat(questions).containsOnlyKeys(2L);

        respond(2, "");
        assertThat(poll(1L, 2L)).isEmpty();
        assertThat(results).endsWith(new IoEvent.Withdrawn("a", true));
    }

    @Test
    void shouldAskOnlyTheUsersOfAServiceAndLaterLinks() {
        waits.limit("a", new ServiceUsers(Set.of(1L), 2));
        add("a");
        poll(1L, 2L, 3L);
        assertThat(questions).containsOnlyKeys(1L, 3L);

        respond(1, "");
        poll(1L, 2L, 3L);
        assertThat(results).isEmpty();
        respond(3, "");
        poll(1L, 2L, 3L);

        assertThat(results).containsExactly(new IoEvent.Withdrawn("a", true));
    }

    @Test
    void shouldWaitForASilentAgentOnlyOnceAndNotForAClosedLink() {
        add("a");
        poll(1L, 2L);
        now = now.plus(IoCall.AwaitWithdrawal.TIMEOUT).minusSeconds(1);
        poll(1L);
        assertThat(results).isEmpty();

        now = now.plusSeconds(1);
        add("b");
        poll(1L);

        assertThat(results).hasSize(2);
    }

    @Test
    void shouldGiveUpOnAnAddressThatStaysInUse() {
        add("a");
        for (int second = 0; results.isEmpty() && second < 60; second++) {
            now = Instant.ofEpochSecond(second);
            poll(1L);
            respond(1, "a");
        }

        assertThat(results).containsExactly(new IoEvent.Withdrawn("a", false));
        assertThat(now).isEqualTo(Instant.EPOCH.plus(IoCall.AwaitWithdrawal.TIMEOUT));
    }

    @Test
    void shouldSplitQuestionsAndBoundTheWaits() {
        IntStream.rangeClosed(0, WithdrawalWaits.WAITS_MAX).forEach(i -> add("s" + i));
        assertThat(results).containsExactly(new IoEvent.Withdrawn("s" + WithdrawalWaits.WAITS_MAX, false));

        while (poll(1L).isPresent()) {
            assertThat(questions.get(1L).withdrawals()).hasSizeLessThanOrEqualTo(WithdrawalWaits.ADDRESSES_MAX);
            respond(1, "");
        }

        assertThat(results).hasSize(WithdrawalWaits.WAITS_MAX + 1);
    }

    private void add(String service) {
        var address = new ServiceAddresses.Address("host", 80);
        waits.add(new IoCall.AwaitWithdrawal(service, service, List.of(address)), now, results::add);
    }

    private Optional<Duration> poll(Long... links) {
        return waits.poll(Set.of(links), now, (link, sent) -> questions.put(link, (ToAgent.CheckWithdrawals) sent));
    }

    private void respond(long link, String inUse) {
        Optional.ofNullable(questions.remove(link))
                .map(question ->
                        question.response(withdrawal -> withdrawal.service().equals(inUse)))
                .ifPresent(response -> waits.received(link, (ToMaster.WithdrawalsInUse) response));
    }
}
