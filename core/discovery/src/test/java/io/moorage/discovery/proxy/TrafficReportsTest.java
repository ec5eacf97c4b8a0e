package io.moorage.discovery.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrafficReportsTest {
    private static final long SECOND = 1_000_000_000;

    private final List<ObjectNode> sent = new ArrayList<>();
    private int samples = 1;
    private int takes;
    private final TrafficReports reports = new TrafficReports(
            () -> Collections.nCopies(
                    samples, JsonNodeFactory.instance.objectNode().put("take", ++takes)),
            0);

    @Test
    void shouldRepeatAReportWithItsNumberAndWithoutLaterCounts() throws IOException {
        reports.takeIfDue(SECOND);
        assertThatIOException()
                .isThrownBy(() -> reports.sendNext(
                        report -> {
                            sent.add(report);
                            throw new IOException("The response was lost.");
                        },
                        SECOND));
        reports.takeIfDue(2 * SECOND);

        assertThat(reports.sendNext(sent::add, 3 * SECOND)).isTrue();
        assertThat(reports.sendNext(sent::add, 3 * SECOND)).isFalse();

        assertThat(sent)
                .map(report -> report.toString().replace("\"", ""))
                .containsExactly(
                        "{sequence:1,ageMillis:0,samples:[{take:1}]}",
                        "{sequence:1,ageMillis:2000,samples:[{take:1}]}",
                        "{sequence:2,ageMillis:1000,samples:[{take:2}]}");
    }

    @Test
    void shouldSendNothingWithoutRequests() throws IOException {
        samples = 0;
        reports.takeIfDue(SECOND);

        reports.sendNext(sent::add, SECOND);

        assertThat(sent).isEmpty();
    }

    @Test
    void shouldLimitTheBacklogAndDateALongSampleByItsBeginning() throws IOException {
        samples = TrafficReports.BACKLOG_MAX;
        reports.takeIfDue(SECOND);
        reports.takeIfDue(2 * SECOND);
        assertThat(takes).isEqualTo(1);
        for (int i = 0; i < TrafficReports.BACKLOG_MAX / TrafficReports.SAMPLES_PER_REPORT_MAX; i++) {
            reports.sendNext(sent::add, 60 * SECOND);
        }

        reports.takeIfDue(60 * SECOND);
        reports.sendNext(sent::add, 60 * SECOND);

        assertThat(sent).allMatch(report -> report.path("samples").size() == TrafficReports.SAMPLES_PER_REPORT_MAX);
        assertThat(sent.getLast().path("ageMillis").asLong()).isEqualTo(58_000);
    }
}
