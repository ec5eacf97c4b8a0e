package io.moorage.master.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.PluginId;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.turn.DecidedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LargeSnapshotTest {
    @Test
    void shouldReadASnapshotOfOneChunkAndWriteItInSeveral() throws IOException {
        // given
        var codec = new CborChangeCodec();
        var plugin = new PluginId("notes");
        var keys = IntStream.range(1_000, 2_000).mapToObj(Integer::toString).toList();
        var values = keys.stream().map(key -> Blob.utf8(key.repeat(1_000))).toList();
        var turn = codec.encode(List.of(new DurableChange.PluginEntriesChanged(plugin, keys, values, List.of())));
        var whole = ByteBuffer.allocate(9 + turn.length)
                .put((byte) 1)
                .putInt(1)
                .putInt(turn.length)
                .put(turn);
        var image = new DecidedImage(codec);
        image.readFrom(new ByteArrayInputStream(whole.array()));

        // when
        var snapshot = new ByteArrayOutputStream();
        image.snapshot().writeTo(snapshot);
        var restored = new DecidedImage(codec);
        restored.readFrom(new ByteArrayInputStream(snapshot.toByteArray()));

        // then
        assertThat(ByteBuffer.wrap(snapshot.toByteArray()).getInt(1))
                .as("chunks")
                .isEqualTo(4);
        assertThat(restored.decided()).isEqualTo(image.decided());
        assertThat(restored.decided().plugin(plugin).entries().bytes()).isEqualTo(4_100_000);
    }
}
