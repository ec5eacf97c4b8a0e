package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RemovedUploadsTest extends FormatScenario {
    private static final String FIRST = "sha256:" + "a".repeat(64);
    private static final String SECOND = "sha256:" + "b".repeat(64);

    private void deploy(String id, String upload) {
        host.request(
                "PUT", "/v2/apps/" + id, "{'cmd':'run','instances':0,'fetch':[{'uri':'bundle:%s'}]}".formatted(upload));
        host.settle(3);
        assertThat(isKept(upload)).isTrue();
    }

    private void remove(String id) {
        send("DELETE", "/v2/apps/" + id, "", 200);
        host.settle(3);
    }

    /** The master's rule. */
    private boolean isKept(String upload) {
        return host.committed().values().stream()
                .anyMatch(value -> value.toUtf8().contains(upload));
    }

    private List<String> versions(String group) {
        return host.get("/v2/groups/%s/versions".formatted(group))
                .valueStream()
                .map(version -> version.asText())
                .toList();
    }

    @Test
    void shouldFreeAllUploadsOfARemovedServiceAfterAWeekAlsoAcrossAFailover() {
        deploy("shop/web", FIRST);
        deploy("shop/web", SECOND);
        remove("shop/web");
        host.advance(Duration.ofDays(6));
        host.restart();
        assertThat(isKept(FIRST) && isKept(SECOND)).isTrue();

        host.advance(Duration.ofHours(25));

        assertThat(isKept(FIRST) || isKept(SECOND)).isFalse();
    }

    @Test
    void shouldKeepTheVersionsAndUploadsOfAServiceThatAnEarlierReleaseRemoved() {
        deploy("shop/db", SECOND);
        deploy("shop/web", FIRST);
        var withUpload = versions("shop").getFirst();
        remove("shop/web");
        var before = versions("shop");
        var earlier = new TreeMap<>(host.committed());
        earlier.replaceAll((key, value) -> Blob.utf8(value.toUtf8().replace("\"freesUploads\":true,", "")));
        assertThat(earlier).isNotEqualTo(host.committed());
        var upgraded = new SchedulerHost(new Upgraded(earlier), 1);

        upgraded.advance(Duration.ofDays(30));

        assertThat(upgraded.get("/v2/groups/shop/versions"))
                .map(version -> version.asText())
                .isEqualTo(before);
        assertThat(upgraded.request("PUT", "/v2/groups/shop", "{'version':'%s'}".formatted(withUpload))
                        .status())
                .isEqualTo(200);
        assertThat(upgraded.get("/v2/apps/shop/web").toString()).contains(FIRST);
    }

    private record Upgraded(SortedMap<String, Blob> state) implements SchedulerFactory {
        @Override
        public SchedulerDescription describe() {
            return new ServiceSchedulerFactory().describe();
        }

        @Override
        public Scheduler create(Start start) {
            return new ServiceSchedulerFactory()
                    .create(new Start(start.incarnation(), state, start.now(), start.entropy(), start.config()));
        }
    }

    @Test
    void shouldOfferOnlyTheVersionsOfAGroupThatStillHaveTheirUploads() {
        deploy("blog/web", SECOND);
        deploy("shop/db", SECOND);
        deploy("shop/web", FIRST);
        var withUpload = versions("shop").getFirst();
        remove("shop/web");
        var removal = versions("shop").getFirst();
        var ofOtherGroup = versions("blog");

        host.advance(Duration.ofDays(8));
        host.restart();

        assertThat(versions("shop")).containsExactly(removal);
        assertThat(versions("blog")).isEqualTo(ofOtherGroup).isNotEmpty();
        send("PUT", "/v2/groups/shop", "{'version':'%s'}".formatted(withUpload), 404);
    }

    @Test
    void shouldKeepTheVersionsOfAGroupWhoseRemovedServiceOnlyMentionedADigest() {
        host.request("PUT", "/v2/apps/shop/web", "{'cmd':'run','instances':0,'env':{'SUM':'%s'}}".formatted(FIRST));
        deploy("shop/db", SECOND);
        remove("shop/web");
        var before = versions("shop");

        host.advance(Duration.ofDays(8));

        assertThat(versions("shop")).isEqualTo(before).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'workdir':'%s'",
                "'image':'stored:%s'",
                "'image':'a','volumes':{'/a':{'upload':'%s'}}",
                "'python':{'version':'3.12','lock':'%s'}"
            })
    void shouldFreeEachKindOfUpload(String field) {
        run("'command':'x','instances':0," + field.formatted(FIRST), 201);
        remove("web");
        assertThat(isKept(FIRST)).isTrue();

        host.advance(Duration.ofDays(8));

        assertThat(isKept(FIRST)).isFalse();
    }

    @Test
    void shouldKeepTheUploadsOfAServiceThatARollbackBroughtBack() {
        deploy("shop/db", SECOND);
        deploy("shop/web", FIRST);
        var withUpload = versions("shop").getFirst();
        remove("shop/web");
        host.advance(Duration.ofDays(6));

        send("PUT", "/v2/groups/shop", "{'version':'%s'}".formatted(withUpload), 200);
        host.advance(Duration.ofDays(8));

        assertThat(host.get("/v2/apps/shop/web").toString()).contains(FIRST);
        assertThat(isKept(FIRST)).isTrue();
    }

    @Test
    void shouldFreeTheUploadOfARemovedServiceWhoseIdIsInUseAgain() {
        deploy("shop/web", FIRST);
        remove("shop/web");
        deploy("shop/web", SECOND);

        host.advance(Duration.ofDays(8));

        assertThat(isKept(FIRST)).isFalse();
        assertThat(isKept(SECOND)).isTrue();
    }
}
