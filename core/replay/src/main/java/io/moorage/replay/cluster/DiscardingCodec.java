package io.moorage.replay.cluster;

import io.moorage.engine.change.DurableChange;
import io.moorage.engine.turn.ChangeCodec;
import java.util.List;

/** The codec of a registry that is never read. */
public final class DiscardingCodec implements ChangeCodec {
    @Override
    public byte[] encode(List<DurableChange> changes) {
        return new byte[1];
    }

    @Override
    public List<DurableChange> decode(byte[] bytes) {
        return List.of();
    }
}
