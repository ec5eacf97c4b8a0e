package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Updates under traffic, whose responses the test reports as a proxy would. */
@Tag("slow")
class TrafficRollbackTest extends RequestScenario {
    private static final String FIGURES =
            "The new version of '/web' failed \\d+ of \\d+ requests \\([0-9.]+%\\) with a 5xx status\\. "
                    + "In the same \\d+ s, the previous version failed 0 of \\d+ \\(0\\.0%\\)\\.";

    private final Random random = new Random(1);
    private final Map<String, Double> errorRates = new HashMap<>();
    private final Map<String, String> images = new HashMap<>();
    private double perSecond = 20;
    private long sequence;
    private int errors;

    private static String web(String image, int instances, String update) {
        return "'image':'%s','port':8080,'routes':['shop.example.org'],'health':'/healthz','instances':%d,'update':{%s}"
                .formatted(image, instances, update);
    }

    /** Starts the first version, and submits the second. Returns the tasks of the first. */
    private List<TaskId> update(int instances, String update, double errorRate) {
        run(web("shop:1", instances, update), 201);
        pass(20);
        var old = running();
        errorRates.put("shop:2", errorRate);
        run(web("shop:2", instances, update), 200);
        return old;
    }

    @Override
    void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            super.pass(1);
            var releases = ports().at("/0/backends").findValuesAsText("release");
            var samples = new ArrayList<String>();
            for (double left = perSecond; !releases.isEmpty() && random.nextDouble() < left; left--) {
                var release = releases.get(random.nextInt(releases.size()));
                var image = images.computeIfAbsent(
                        release,
                        key -> host.get("/v2/apps/web/versions/" + key)
                                .at("/container/docker/image")
                                .asText());
                int failed = random.nextDouble() < errorRates.getOrDefault(image, 0.0) ? 1 : 0;
                errors += failed;
                samples.add("{'id':'/web','release':'%s','requests':1,'errors':%d}".formatted(release, failed));
            }
            count(++sequence, String.join(",", samples));
        }
    }

    private int secondsUntil(BooleanSupplier condition) {
        int seconds = 0;
        for (; !condition.getAsBoolean(); seconds++) {
            assertThat(seconds).as(this::explained).isLessThan(400);
            pass(1);
        }
        return seconds;
    }

    private int finish() {
        return secondsUntil(() -> host.get("/v2/deployments").isEmpty());
    }

    private String failure() {
        return host.get(KIND + "/web?include=rollout")
                .at("/rollout/failure/message")
                .asText();
    }

    private void assertRolledBackTo(List<TaskId> old) {
        finish();
        assertThat(failure()).matches(FIGURES);
        assertThat(running()).isEqualTo(old);
        assertThat(stored().get("image").asText()).isEqualTo("shop:1");
    }

    private void assertUpdated() {
        assertThat(failure()).isEmpty();
        assertThat(running()).isNotEmpty().isEqualTo(running("shop:2"));
    }

    @ParameterizedTest
    @CsvSource({"1,20", "2,20", "1,3", "10,5", "3,200"})
    void shouldRollBackAVersionThatFailsATenthOfItsRequests(int instances, int requests) {
        perSecond = requests;

        assertRolledBackTo(update(instances, "", 0.1));

        assertThat(host.get(KIND + "/web?view=versions").toString()).contains(failure());
    }

    @Test
    void shouldNotifyOnceWithTheFigures() {
        host.grantNotifications("https://hooks.example");
        var notify = ",'notify':{'url':'https://hooks.example/a'}";
        run(web("shop:1", 1, "") + notify, 201);
        pass(20);
        errorRates.put("shop:2", 0.1);

        run(web("shop:2", 1, "") + notify, 200);
        finish();

        assertThat(host.io().receiveNotifications(200))
                .singleElement()
                .satisfies(body -> assertThat(body.get("message").asText()).contains(failure(), "5xx"));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 7, 12, 17, 22})
    void shouldRollBackOnceAfterAFailoverWhileTheProxyIsSlowToReturn(int after) {
        var old = update(1, "", 0.1);
        pass(after);

        host.restart();
        super.pass(25);

        assertRolledBackTo(old);
        assertThat(host.get("/v2/apps/web/versions").get("versions")).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"0,0,18", "0.2,1,18", "200,0,18", "20,0,35", "2,0,75"})
    void shouldDelayAnUpdateOnlyForAComparisonThatCanSucceed(double requests, double errorRate, int secondsMax) {
        perSecond = requests;
        update(2, "", errorRate);

        pass(8);
        assertThat(backends()).hasSize(4);

        assertThat(8 + finish()).isLessThanOrEqualTo(secondsMax + 2);
        assertUpdated();
    }

    @Test
    void shouldSayWhyTheOldInstancesStayAndStopThemWhenTheTrafficEnds() {
        perSecond = 2;
        update(1, "", 0);
        pass(20);
        assertThat(explained()).contains("The old instances stay until");
        assertThat(host.get(KIND + "/web?include=rollout")
                        .at("/rollout/watching")
                        .asText())
                .startsWith("Comparing");

        perSecond = 0;

        assertThat(finish()).isLessThan(20);
        assertUpdated();
    }

    @Test
    void shouldEndAComparisonThatStaysInDoubtAfterFiveMinutes() {
        perSecond = 2;
        update(1, "'timeout':'30s'", 0.035);

        assertThat(finish()).isBetween(300, 320);
        assertUpdated();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 6, 12, 40})
    void shouldNotBlameAnOutageOfBothVersions(int after) {
        update(2, "", 0);
        pass(after);

        errorRates.putAll(Map.of("shop:1", 1.0, "shop:2", 1.0));
        pass(120);

        assertUpdated();
    }

    @Test
    void shouldNotBlameAVersionForTheRequestsOfAStickyClient() {
        var sticky = ",'proxy':{'sticky':true}";
        run(web("shop:1", 1, "") + sticky, 201);
        pass(20);
        errorRates.put("shop:2", 0.5);

        run(web("shop:2", 1, "") + sticky, 200);
        finish();

        assertUpdated();
    }

    @Test
    void shouldNotBlameAFewBadRequests() {
        perSecond = 5;
        update(1, "", 0.5);
        secondsUntil(() -> errors >= 6);
        errorRates.clear();

        finish();

        assertUpdated();
    }

    @Test
    void shouldCompareWithTheOldInstancesThatRemainWithoutSurge() {
        var old = update(4, "'keep':'75%','surge':'0%','timeout':'20s'", 0.1);
        perSecond = 5;

        finish();

        assertThat(failure()).matches(FIGURES);
        assertThat(running("shop:1")).hasSize(4).filteredOn(old::contains).hasSize(3);
    }

    @Test
    void shouldNotJudgeAVersionThatCannotRunBesideTheOldOne() {
        update(1, "'keep':'0%','surge':'0%'", 1);

        assertThat(finish()).isLessThan(20);
        assertUpdated();
    }

    @Test
    void shouldRollBackACanaryThatBeginsToFailWhileItAwaitsPromotion() {
        var old = update(2, "'canaries':1", 0);
        pass(120);
        assertThat(progress().get("state").asText()).isEqualTo("awaiting-promotion");

        errorRates.put("shop:2", 0.1);

        assertRolledBackTo(old);
    }

    @Test
    void shouldNotPromoteACanaryBeforeTheComparisonHasEnded() {
        perSecond = 5;
        var old = update(3, "'canaries':1,'autoPromote':true", 0.1);

        secondsUntil(() -> running("shop:2").size() > 1 || !failure().isEmpty());

        assertThat(failure()).isNotEmpty();
        assertRolledBackTo(old);
    }

    @Test
    void shouldLeaveAPausedUpdateToTheUser() {
        var old = update(2, "", 0.5);
        pass(7);

        control("pause", 200);
        pass(60);
        assertThat(failure()).isEmpty();
        control("resume", 200);

        assertRolledBackTo(old);
    }

    @Test
    void shouldHaltWithoutRollbackAndForgetTheErrorsAtAResume() {
        update(1, "'rollback':false", 0.5);
        pass(30);
        assertThat(progress().get("failure").asText()).matches(FIGURES);

        errorRates.clear();
        control("resume", 200);
        finish();

        assertThat(running()).hasSize(1).isEqualTo(running("shop:2"));
    }

    @Test
    void shouldKeepComparingWhenTheServiceIsScaled() {
        perSecond = 5;
        update(1, "'timeout':'never'", 0.1);
        pass(20);

        send("PUT", "/v2/apps/web?force=true", "{'instances':2}", 200);
        finish();

        assertThat(failure()).matches(FIGURES);
        assertThat(running("shop:2")).isEmpty();
    }

    @Test
    void shouldCompareWithTheLastHealthyVersionWhenAnUpdateIsOverridden() {
        perSecond = 5;
        var old = update(2, "", 0.1);
        pass(25);
        errorRates.put("shop:3", 0.1);

        send("PUT", KIND + "?force=true", definition("web", web("shop:3", 2, "")), 200);

        assertRolledBackTo(old);
    }

    @Test
    void shouldNotWaitForConnectionsWhichHaveNoStatus() {
        perSecond = 2;
        var database = "'port':5432,'publish':'auto','image':'shop:";
        run(database + "1'", 201);
        pass(20);

        run(database + "2'", 200);

        assertThat(finish()).isLessThan(20);
    }

    @Test
    void shouldNeverRollBackARollback() {
        update(1, "", 0);
        finish();
        pass(15);
        errorRates.put("shop:1", 1.0);

        send("POST", KIND + "/web?action=rollback", "{}", 200);
        pass(2);
        send("PUT", "/v2/apps/web?force=true", "{'instances':2}", 200);
        finish();

        assertThat(running()).hasSize(2).isEqualTo(running("shop:1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ignore", "30%"})
    void shouldTolerateTheErrorsThatTheDefinitionAllows(String margin) {
        perSecond = 100;
        update(1, "'errors':'%s'".formatted(margin), 0.1);
        host.restart();

        assertThat(finish()).isLessThan(20);
        assertUpdated();
        assertThat(stored().at("/update/errors").asText()).isEqualTo(margin);
    }

    @ParameterizedTest
    @CsvSource({"false,shop:2", "true,shop:1"})
    void shouldCompareAnAppInMarathonsSyntaxOnlyIfItsLabelAsks(boolean label, String result) {
        var app = "{'container':{'docker':{'image':'%s'}},'portDefinitions':[{}],'healthChecks':[{}],"
                + "'upgradeStrategy':{'autoRollback':true,'minHealthySeconds':10},"
                + "'labels':{'HAPROXY_GROUP':'external','HAPROXY_0_VHOST':'shop.example.org','MOORAGE_COMPARE_ERRORS':'%b'}}";
        send("PUT", "/v2/apps/web", app.formatted("shop:1", label), 201);
        pass(20);
        errorRates.put("shop:2", 1.0);

        send("PUT", "/v2/apps/web", app.formatted("shop:2", label), 200);
        finish();

        assertThat(running()).hasSize(1).isEqualTo(running(result));
    }
}
