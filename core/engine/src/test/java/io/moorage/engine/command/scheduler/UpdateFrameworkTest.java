package io.moorage.engine.command.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FaultDomain;
import io.moorage.api.Offer;
import io.moorage.api.OfferConstraints;
import io.moorage.api.OfferConstraints.Attribute;
import io.moorage.api.OfferConstraints.Constraint;
import io.moorage.api.OfferConstraints.TextEquals;
import io.moorage.api.OfferConstraints.TextMatches;
import io.moorage.api.Role;
import io.moorage.api.Value;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import io.moorage.link.ToAgent;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UpdateFrameworkTest {
    private final Scene scene = new Scene();

    private static OfferConstraints rack(String name) {
        return OfferConstraints.all(new Constraint(new Attribute("rack"), new TextEquals(name)));
    }

    @Test
    void shouldOfferOnlyWhatIsWantedNowAndRescindTheRest() {
        // given
        var one = new FakeAgent(scene, "one").like("rack", new Value.Text("r1")).register();
        var two = new FakeAgent(scene, "two").like("rack", new Value.Text("r2")).register();
        var framework = new FakeFramework(scene, "web").wanting(rack("r1")).subscribe();
        assertThat(framework.offers()).extracting("agentId").containsExactly(one.id());

        // when
        framework.wanting(rack("r2")).update();

        // then
        assertThat(framework.offers()).extracting("agentId").containsExactly(two.id());
        assertThat(framework.heard(SchedulerEvent.Rescind.class)).hasSize(1);
    }

    @Test
    void shouldKeepWhatWasSaidAcrossATakeover() {
        // given
        new FakeAgent(scene, "one").like("rack", new Value.Text("r1")).register();
        var framework = scene.framework("web").wanting(rack("r2")).update();

        // when
        scene.takeOver();

        // then
        assertThat(scene.state()
                        .decided()
                        .framework(framework.id())
                        .orElseThrow()
                        .info()
                        .offerTerms(Role.DEFAULT)
                        .constraints())
                .isEqualTo(rack("r2"));
    }

    @Test
    void shouldFollowItsRoles() {
        // given
        var agent = scene.agent("one");
        var framework = new FakeFramework(scene, "web").in("a", "b").subscribe();
        assertThat(framework.offerOf(agent).role()).isEqualTo(new Role("a"));

        // when
        framework.in("b", "c").update();

        // then
        assertThat(framework.offerOf(agent).role()).isEqualTo(new Role("b"));
    }

    @Test
    void shouldStayAsItWasWhereAPatternIsNone() {
        // given
        var agent = scene.agent("one");
        var framework = scene.framework("web");

        // when
        framework
                .wanting(OfferConstraints.all(new Constraint(new Attribute("rack"), new TextMatches("("))))
                .update();

        // then
        assertThat(framework.offers()).extracting(Offer::agentId).containsExactly(agent.id());
        assertThat(scene.answers())
                .filteredOn(Effect.Note.class::isInstance)
                .singleElement()
                .asString()
                .contains("was not updated");
    }

    @Test
    void shouldRefuseASubscriptionWhereAPatternIsNone() {
        // given
        scene.agent("one");

        // when
        var framework = new FakeFramework(scene, "web")
                .wanting(OfferConstraints.all(new Constraint(new Attribute("rack"), new TextMatches("("))))
                .subscribe();

        // then
        assertThat(framework.offers()).isEmpty();
        assertThat(framework.heard(SchedulerEvent.Error.class))
                .singleElement()
                .extracting(SchedulerEvent.Error::message)
                .asString()
                .contains("the invalid pattern '('");
    }

    @Test
    void shouldRefuseAnAgentOfADomainWhereMastersHaveNone() {
        // when
        var agent = new FakeAgent(scene, "one").in("eu/a").register();

        // then
        assertThat(agent.heard(ToAgent.Refused.class))
                .singleElement()
                .asString()
                .contains("fault domain 'eu/a'");
    }

    @Test
    void shouldTellInAnOfferWhereTheAgentIs() {
        // given
        var domain = new FaultDomain("eu", "a");
        var placed = new Scene(new DrfAllocator(), new AllocationConfig(true, Optional.of(domain)));
        var agent = new FakeAgent(placed, "one").in("eu/a").register();

        // when
        var framework = placed.framework("web");

        // then
        assertThat(framework.offerOf(agent).domain()).contains(domain);
    }

    @Test
    void shouldKeepThePluginsAddressIfAnUpdateHasNone() {
        var framework = scene.framework("web");
        var info =
                scene.state().decided().framework(framework.id()).orElseThrow().info();
        var located = info.withDefaultAddress("m1", "https://m1:5050");

        framework.call(new SchedulerCall.UpdateFramework(located)).call(new SchedulerCall.UpdateFramework(info));

        assertThat(scene.state()
                        .decided()
                        .framework(framework.id())
                        .orElseThrow()
                        .info())
                .isEqualTo(located)
                .isNotEqualTo(info);
    }
}
