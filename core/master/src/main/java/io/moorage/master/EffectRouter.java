package io.moorage.master;

import io.moorage.api.Epoch;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.state.RecordedDefaults;
import io.moorage.engine.turn.Released;
import io.moorage.master.agents.ReachabilityLog;
import io.moorage.master.loop.LoopOutlet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the loop's effects and changes of leadership to the modules, and then to the kernel's parts. Runs on the loop. */
final class EffectRouter implements LoopOutlet {
    private static final Logger LOG = LoggerFactory.getLogger(Master.class);

    private final Kernel kernel;
    private final Consumer<String> onFailure;

    /** The loop needs its outlet before the kernel is complete, so the constructor must not read it. */
    EffectRouter(Kernel kernel, Consumer<String> onFailure) {
        this.kernel = kernel;
        this.onFailure = onFailure;
    }

    @Override
    public void began(Epoch epoch) {
        var decided = kernel.decided();
        kernel.encryption().began(decided);
        kernel.modules.all().forEach(module -> module.began(epoch));
        var defaults = RecordedDefaults.of(decided, kernel.resources().data().lackedLastCommit());
        kernel.agents().links().began(epoch, defaults);
        kernel.plugins().host().began(epoch, decided, defaults);
    }

    @Override
    public void perform(Effect effect) {
        for (var module : kernel.modules.all()) {
            module.perform(effect);
        }
        var links = kernel.agents().links();
        var host = kernel.plugins().host();
        switch (effect) {
            case Effect.LimitWithdrawals e -> links.withdrawals().limit(e.service(), e.users());
            case Effect.SendToAgent e -> links.send(e.session(), e.message());
            case Effect.BindAgentLink e -> links.bind(e.session(), e.agentId());
            case Effect.CloseAgentLink e -> links.close(e.session(), e.sentence());
            case Effect.SendToFramework e -> host.tell(e.frameworkId(), e.incarnation(), e.event());
            case Effect.SendOffers e -> host.tell(e.frameworkId(), e.incarnation(), e.offers());
            case Effect.SetTimer e -> host.setTimer(e.pluginId(), e.incarnation(), e.name(), e.at());
            case Effect.CancelTimer e -> host.cancelTimer(e.pluginId(), e.incarnation(), e.name());
            case Effect.PluginIo e -> host.perform(e.pluginId(), e.incarnation(), e.call());
            case Effect.SendResponse e -> kernel.plugins().responses().answered(e.requestId(), e.response());
            case Effect.Confirm e -> kernel.context().tickets().confirmed(e.ticket());
            case Effect.Refuse e -> kernel.context().tickets().refused(e);
            case Effect.Note e -> LOG.info("{}", e.sentence());
            case Effect.PlanJudged e -> kernel.allocator().ifPresent(allocator -> allocator.judged(e));
            case Effect.Explain e -> {} // The module that asked responds.
            case Effect.OperationJudged e -> {} // The history counts it.
        }
    }

    @Override
    public void released(Epoch epoch, Released released) {
        ReachabilityLog.log(released.turn());
        kernel.modules.all().forEach(module -> module.released(epoch, released));
        kernel.plugins().host().released(kernel.context().loop().published());
        var decided = released.turn().after().decided();
        kernel.rules.released(epoch, decided);
        kernel.settingsFeature.released(epoch, decided.rules());
        kernel.checkReady();
    }

    @Override
    public void ended(Epoch epoch, String reason) {
        kernel.modules.all().forEach(module -> module.ended(epoch, reason));
        kernel.agents().links().ended();
        kernel.plugins().host().ended();
        kernel.plugins().responses().ended();
        kernel.context().tickets().ended();
    }

    @Override
    public void failed(String sentence, Throwable cause) {
        onFailure.accept(sentence);
    }
}
