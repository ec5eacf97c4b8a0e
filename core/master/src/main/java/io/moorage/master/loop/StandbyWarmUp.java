package io.moorage.master.loop;

import io.moorage.api.ClusterId;
import io.moorage.api.Epoch;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.codec.RecordCodec;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.change.Change;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.offer.Allocators;
import io.moorage.engine.registry.AppendResult;
import io.moorage.engine.state.Decided;
import io.moorage.engine.turn.Leadership;
import io.moorage.engine.turn.Released;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs a leader's code on a standby. A new leader otherwise spends most of a failover loading and linking classes. */
public final class StandbyWarmUp {
    private static final Epoch EPOCH = new Epoch(new ClusterId("warm-up"), 1);

    private StandbyWarmUp() {}

    /** Leads a throwaway, empty cluster, and returns the turns that it released. Blocks. */
    public static List<Released> run(EngineConfig config, Instant now) {
        List.of(Change.class, ToAgent.class, ToMaster.class).forEach(RecordCodec::prepare);
        var appends = new ArrayDeque<byte[]>();
        var released = new ArrayList<Released>();
        var leadership = new Leadership(
                EPOCH,
                Decided.EMPTY,
                config,
                new Allocators(new DrfAllocator(), Optional.empty()),
                new CborChangeCodec(),
                appends::add,
                () -> true,
                released::add);
        var plugin = new PluginId("warm-up");
        var framework = new FrameworkInfo("warm-up", "", List.of(Role.DEFAULT), Duration.ZERO, Set.of(), "", "");
        leadership.begin(now);
        leadership.submit(new Command.SubscribePlugin(plugin, new Incarnation(EPOCH, 1), framework), now);
        leadership.submit(new Command.SetWeights(new Ticket(0), Map.of(new Role("warm-up"), 2.0)), now);
        leadership.passTime(now);
        leadership.makeOffers(now);
        for (long index = 1; appends.poll() != null; index++) {
            leadership.appended(new AppendResult.Committed(index));
        }
        return released;
    }
}
