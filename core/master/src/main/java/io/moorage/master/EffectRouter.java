package io.moorage.master;

import io.moorage.api.Epoch;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.explain.Explanation;
import io.moorage.engine.state.RecordedDefaults;
import io.moorage.engine.turn.Released;
import io.moorage.master.agents.ReachabilityLog;
import io.moorage.master.explain.ExplainRoutes;
import io.moorage.master.loop.LoopOutlet;
import io.moorage.master.plugins.allocator.AllocatorHost;
import io.moorage.master.zookeeper.LeaderPublication;
import java.time.Instant;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the loop's effects and changes of leadership to the features that they concern. Runs on the loop. */
final class EffectRouter implements LoopOutlet {
    private static final Logger LOG = LoggerFactory.getLogger(Master.class);

    private final MasterFeatures features;
    private final Consumer<String> onFailure;
    private volatile Instant elected = Instant.EPOCH;

    /** The loop needs its outlet before the features exist, so the constructor must not read them. */
    EffectRouter(MasterFeatures features, Consumer<String> onFailure) {
        this.features = features;
        this.onFailure = onFailure;
    }

    /** When this master last became the leader. May be called from any thread. */
    Instant elected() {
        return elected;
    }

    @Override
    public void began(Epoch epoch) {
        elected = Instant.now();
        features.replication.began(epoch, features.resources.registry().status().appliedIndex());
        features.encryption.began(features.image.decided());
        var archive = features.archive.filter(any -> features.archivesLogs());
        archive.ifPresent(target -> target.began(epoch));
        features.agents.links().archiveLogsWith(archive.map(target -> target::rotate));
        var defaults = RecordedDefaults.of(
                features.image.decided(), features.resources.data().lackedLastCommit());
        features.agents.links().began(epoch, defaults);
        features.plugins.host().began(epoch, features.image.decided(), defaults);
        features.publication.ifPresent(node -> node.began(epoch));
    }

    @Override
    public void perform(Effect effect) {
        switch (effect) {
            case Effect.SendToAgent e -> features.agents.links().send(e.session(), e.message());
            case Effect.BindAgentLink e -> features.agents.links().bind(e.session(), e.agentId());
            case Effect.CloseAgentLink e -> features.agents.links().close(e.session(), e.sentence());
            case Effect.SendToFramework e -> {
                features.plugins.host().tell(e.frameworkId(), e.incarnation(), e.event());
                features.streams.tell(e.frameworkId(), e.incarnation(), e::event);
            }
            case Effect.SendOffers e -> {
                features.plugins.host().tell(e.frameworkId(), e.incarnation(), e.offers());
                features.streams.tell(e.frameworkId(), e.incarnation(), e.offers()::render);
            }
            case Effect.SetTimer e -> features.plugins.host().setTimer(e.pluginId(), e.incarnation(), e.name(), e.at());
            case Effect.CancelTimer e -> features.plugins.host().cancelTimer(e.pluginId(), e.incarnation(), e.name());
            case Effect.PluginIo e -> features.plugins.host().perform(e.pluginId(), e.incarnation(), e.call());
            case Effect.SendResponse e -> features.plugins.responses().answered(e.requestId(), e.response());
            case Effect.Confirm e -> features.context.tickets().confirmed(e.ticket());
            case Effect.Refuse e -> features.context.tickets().refused(e);
            case Effect.Explain e -> explain(e);
            case Effect.Note e -> LOG.info("{}", e.sentence());
            case Effect.PlanJudged e -> features.allocator.ifPresent(host -> host.judged(e));
            case Effect.OperationJudged e -> {} // the chronicle counts it
        }
    }

    /** The first response counts: the allocator's, or one without its reasons if it takes too long. */
    private void explain(Effect.Explain answer) {
        Consumer<Explanation> respond =
                explanation -> new ExplainRoutes(features.context).respond(answer.ticket(), explanation);
        if (features.allocator.isEmpty() || answer.left().isEmpty()) {
            respond.accept(answer.explanation());
            return;
        }
        features.context
                .vertx()
                .setTimer(AllocatorHost.REASONS_TIMEOUT.toMillis(), timer -> respond.accept(answer.explanation()));
        features.allocator.get().explain(answer.explanation(), answer.left().get(), respond);
    }

    @Override
    public void released(Epoch epoch, Released released) {
        ReachabilityLog.log(released.turn());
        features.replication.released(epoch, released);
        features.plugins.host().released(features.context.loop().published());
        features.usage.recorder().released(released.turn());
        features.history.recorder().released(released.turn());
        features.rules.released(epoch, released.turn().after().decided());
        features.settingsFeature.released(
                epoch, released.turn().after().decided().rules());
        features.checkReady();
    }

    @Override
    public void ended(Epoch epoch, String reason) {
        features.publication.ifPresent(LeaderPublication::ended);
        features.agents.links().ended();
        features.plugins.host().ended();
        features.streams.ended();
        features.operators.ended();
        features.plugins.responses().ended();
        features.context.tickets().ended();
        features.usage.recorder().ended();
        features.history.recorder().ended();
    }

    @Override
    public void failed(String sentence, Throwable cause) {
        onFailure.accept(sentence);
    }
}
