package io.moorage.master.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.state.Decided;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.Identity;
import io.moorage.trust.JoinToken;
import io.moorage.trust.MasterTrust;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Join tokens that readmit an agent, and renewals of expired certificates. */
class EnrolmentTest {
    private final Scene scene = new Scene();
    private final FakeAgent agent = new FakeAgent(scene, "host1").shows("first").register();
    private MasterTrust trust;
    private Enrolment enrolment;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        trust = new MasterTrust(
                ClusterSecret.create(data.resolve("secret")), List.of(), InstantSource.fixed(scene.now()));
        enrolment = new Enrolment(trust, () -> false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"host1", "A0", "c-A0"})
    void shouldRenewTheIdentityOfADisconnectedAgentOnce(String name) {
        agent.closeLink();
        var token = token(name);

        var identity = nameIn(join(token));

        assertThat(identity).isEqualTo("first");
        assertThat(join(token).problem()).contains("usage limit of 1");
    }

    @Test
    void shouldKeepTheTokenForLaterWhileTheAgentIsConnected() {
        var token = token("host1");

        assertThat(join(token).problem()).contains("it is connected");
        agent.closeLink();
        assertThat(nameIn(join(token))).isEqualTo("first");
    }

    @Test
    void shouldNotGuessBetweenAgentsWithOneHostnameOrReadmitAGoneOne() {
        agent.closeLink();
        new FakeAgent(scene, "host1").shows("second").register().closeLink();
        assertThat(join(token("host1")).problem()).contains("2 agents have this name");

        scene.submit(new Command.MarkAgentGone(new Ticket(1), agent.id()));

        assertThat(join(token("A0")).problem()).contains("marked gone");
        assertThat(nameIn(join(token("host1")))).isEqualTo("second");
    }

    @Test
    void shouldGiveAFirstNameToAnAgentThatNeverHadACertificate() {
        scene.agent("plain").closeLink();

        assertThat(nameIn(join(token("plain")))).matches("[0-9a-f]{16}-[0-9a-f]{12}");
    }

    @Test
    void shouldLockOutTheOldCertificateOnceAReadmittedAgentHasRegistered() {
        var shortLived = new MasterTrust(trust.secret(), List.of(), scene::now);
        shortLived.issueFor(() -> Duration.ofDays(1));
        enrolment = new Enrolment(shortLived, () -> true);
        agent.closeLink();
        assertThat(nameIn(renewExpired("first"))).isEqualTo("first");

        var next = nameIn(join(token("host1")));
        agent.shows(next).register().closeLink();
        agent.shows("first").register();

        assertThat(scene.state().agent(agent.id()).orElseThrow().connected()).isFalse();
        assertThat(renewExpired("first").problem()).contains("was replaced");
        assertThat(nameIn(renewExpired(next))).isEqualTo(next);
    }

    @Test
    void shouldNotRenewForAGoneAgentEvenAfterItsRecordWasDeleted() {
        scene.submit(new Command.MarkAgentGone(new Ticket(1), agent.id()));
        assertThat(renewExpired("first").problem()).contains("marked gone");

        for (int i = 0; i < Decided.GONE_MAX; i++) {
            scene.submit(new Command.MarkAgentGone(
                    new Ticket(2 + i), scene.agent("other" + i).id()));
        }

        assertThat(renewExpired("first").problem()).contains("no agent has it");
    }

    private Enrolment.Answer renewExpired(String name) {
        var key =
                Base64.getEncoder().encodeToString(Identity.newKey().getPublic().getEncoded());
        return enrolment.renewExpired(name, key, "127.0.0.1", scene.state().decided(), scene.now());
    }

    private String token(String name) {
        return JoinToken.of(trust.authority(), scene.now().plusSeconds(60), 1, List.of("m:1"))
                .readmitting(name)
                .text(trust.secret());
    }

    private Enrolment.Answer join(String token) {
        var key =
                Base64.getEncoder().encodeToString(Identity.newKey().getPublic().getEncoded());
        return enrolment.join(token, key, "127.0.0.1", scene.state(), scene.now());
    }

    private static String nameIn(Enrolment.Answer answer) {
        assertThat(answer.problem()).isEmpty();
        var certificate = answer.certificate().orElseThrow();
        return new Identity(Identity.newKey().getPrivate(), certificate, certificate)
                .peer()
                .name();
    }
}
