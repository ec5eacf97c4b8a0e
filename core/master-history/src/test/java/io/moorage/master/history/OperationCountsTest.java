package io.moorage.master.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Filters;
import io.moorage.api.ResourceOperation.Unreserve;
import io.moorage.api.Resources;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall.Accept;
import io.moorage.api.scheduler.SchedulerCall.Convert;
import io.moorage.wire.Encoding;
import io.moorage.wire.Schema;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireException;
import io.moorage.wire.WireLimits;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OperationCountsTest {
    @Test
    void shouldCountAsErrorsWhatCouldNotBeRead() throws WireException {
        // given
        var tally = new Tally();
        var accept = new WireCodec(WireLimits.DEFAULT)
                .decode(
                        Encoding.JSON,
                        "{\"operations\":[{\"type\":\"UNRESERVE\"},{\"type\":\"UNRESERVE\"},{\"type\":\"CREATE_DISK\"},{\"type\":\"LAUNCH\"}]}"
                                .getBytes(StandardCharsets.UTF_8),
                        Schema.mesosV1().message("scheduler.Call.Accept"));
        var read = new Accept(
                List.of(), List.of(new Convert(Optional.empty(), new Unreserve(Resources.NONE))), Filters.DEFAULT);

        // when
        new OperationCounts(tally).misread(accept, Batch.of(read));

        // then
        assertThat(tally.of("master/operations/total")).isEqualTo(2);
        assertThat(tally.of("master/operations/unreserve/error")).isEqualTo(1);
        assertThat(tally.of("master/operations/create_disk/error")).isEqualTo(1);
    }
}
