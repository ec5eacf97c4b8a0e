package io.moorage.server.up;

import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.codec.CodecException;
import io.moorage.codec.RecordCodec;
import io.moorage.link.Frame;
import io.moorage.link.LaunchTerms;
import io.moorage.link.ToAgent;
import io.moorage.master.Master;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the serializers of a launch in the background. No startup cache can hold them, and the first launch would wait for them. */
final class LaunchWarmUp {
    private LaunchWarmUp() {}

    static void start(Master master) {
        Thread.ofPlatform().daemon().name("warm-up").start(LaunchWarmUp::copyLaunch);
        var unused = master.ready().thenRun(master::warmUpPlugins);
    }

    /** Encodes and decodes a message that is never sent. */
    static Frame copyLaunch() {
        var task = TaskInfo.process(
                new TaskId("warm-up"),
                "warm-up",
                new AgentId("warm-up"),
                Resources.of(1, 1, 0),
                CommandInfo.shell("true", Map.of("NAME", "value")));
        var launch = new ToAgent.Launch(new FrameworkId("warm-up"), 1, List.of(task), LaunchTerms.UNSTATED, List.of());
        var codec = RecordCodec.cbor(Frame.class);
        try {
            return codec.decode(codec.encode(new Frame(1, 1, 0, Optional.empty(), launch)));
        } catch (CodecException e) {
            throw new IllegalStateException("Cannot decode a launch. This is a bug in its record types.", e);
        }
    }
}
