package io.moorage.wire.scheduler;

import io.moorage.api.AgentId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.wire.Encoding;
import io.moorage.wire.Schema;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireException;
import io.moorage.wire.WireLimits;
import java.nio.charset.StandardCharsets;

/** Lets the compatibility tests read a task in Mesos' JSON. */
public final class MesosTasks {
    private MesosTasks() {}

    public static TaskInfo read(String json) throws WireException {
        var message = new WireCodec(WireLimits.DEFAULT)
                .decode(
                        Encoding.JSON,
                        json.getBytes(StandardCharsets.UTF_8),
                        Schema.mesosV1().message("TaskInfo"));
        return TaskMessages.read(new TaskId("t"), new AgentId("a"), message, "", false);
    }
}
