package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.AgentFate;
import io.moorage.api.settings.Settings;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResidentAppsTest {
    private static final String DB = "/v2/apps/db";
    private static final String APP = "{'cmd':'serve','container':{'volumes':[{'containerPath':%s}]}}";
    private static final String VALID = APP.formatted("'data','persistent':{'size':64}");

    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);

    @Test
    void shouldFillInTheDefaultsAndStoreEveryField() {
        var persistent =
                "{'type':'mount','size':1,'maxSize':2,'profileName':'fast','constraints':[['path','LIKE','/ssd.*']]}";
        host.request("PUT", DB, APP.formatted("'data','persistent':" + persistent));
        host.restart();

        assertThat(host.get(DB).toString().replace('"', '\''))
                .contains(
                        persistent,
                        "'role':'stateful'",
                        "WAIT_FOREVER",
                        "'unreachableStrategy':'disabled'",
                        "{'minimumHealthCapacity':0.5,'maximumOverCapacity':0}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'var/db','persistent':{'size':1}                                              | containerPath
            '/','persistent':{'size':1}                                                   | containerPath
            '/var/../db','persistent':{'size':1}                                          | containerPath
            '/var//db','persistent':{'size':1}                                            | containerPath
            '/proc/sys','persistent':{'size':1}                                           | containerPath
            '/usr/data','persistent':{'size':1}                                           | containerPath
            '/tmp/data','persistent':{'size':1}                                           | containerPath
            '/var/run/d','persistent':{'size':1}                                          | containerPath
            '..','persistent':{'size':1}                                                  | containerPath
            'd','mode':'RO','persistent':{'size':1}                                       | mode
            'd','persistent':{'size':0}                                                   | persistent/size
            'd','persistent':{'size':1,'maxSize':2}                                       | persistent
            'd','persistent':{'type':'mount','size':2,'maxSize':2}                        | persistent
            'd','persistent':{'size':1,'constraints':[['path','LIKE','a']]}               | persistent
            'd','persistent':{'type':'path','size':1,'constraints':[['rack','LIKE','a']]} | persistent/constraints
            """)
    void shouldRejectAnInvalidVolume(String volume, String field) {
        assertRejected(APP.formatted(volume), "/container/volumes(0)/" + field);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'container':{}}                              | /
            {'gpus':0.5}                                  | /gpus
            {'container':{'volumes':[{'containerPath':'other','persistent':{'size':64}}]}} | /
            {'container':{'volumes':[{'containerPath':'data','persistent':{'size':63}}]}}  | /
            {'container':{'volumes':[{'containerPath':'data','persistent':{'type':'path','size':64}}]}} | /
            {'role':'other'}                              | /role
            {'instances':1001}                            | /instances
            {'autoscale':{'maxInstances':1001,'cpuPercent':50}} | /autoscale/maxInstances
            {'unreachableStrategy':{}}                    | /unreachableStrategy
            {'upgradeStrategy':{'maximumOverCapacity':1}} | /upgradeStrategy/maximumOverCapacity
            {'upgradeStrategy':{'canaries':1}}            | /upgradeStrategy/canaries
            """)
    void shouldRejectAnUpdateThatVolumesForbid(String update, String path) {
        host.request("PUT", DB, VALID);

        assertRejected(update, path);
    }

    @Test
    void shouldStayThroughMaintenanceAndMoveOnlyWhenTheAgentIsGone() {
        var first = host.addAgent("a", 4);
        host.request("PUT", DB, VALID);
        host.settle(3);
        var second = host.addAgent("b", 4);

        host.maintainAgent(first, Duration.ofMinutes(1));
        host.settle(3);
        assertThat(host.tasksOn(first)).hasSize(1);
        host.drainAgent(first);
        host.settle(3);
        assertThat(host.live()).isEmpty();

        host.recovered(first, AgentFate.GONE);
        host.settle(3);
        assertThat(host.live()).isEmpty();

        host.request("PUT", DB + "?force=true", "{\"onVolumeLoss\":\"replace\"}");
        host.restart();
        host.settle(3);
        assertThat(host.tasksOn(second)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | /v2/apps/shop/db?wipe=false | true
            false | /v2/apps/shop/db            | false
            true  | /v2/apps/shop/db            | true
            true  | /v2/groups/shop?force=true  | true
            true  | /v2/apps/shop/db?wipe=true  | false
            """)
    void shouldKeepVolumesUnlessTheClientExpectsTheirDeletion(String keeps, String path, boolean kept) {
        var factory = new ServiceSchedulerFactory();
        factory.configure(Settings.of(factory.settings(), Map.of("delete_keeps_volumes", keeps)));
        var old = new SchedulerHost(factory, 1);
        var agent = old.addAgent("a", 4);
        var none = old.reserved(agent);
        old.request("PUT", "/v2/apps/shop/db", VALID);
        old.settle(3);
        assertThat(old.reserved(agent)).isNotEqualTo(none);

        assertThat(old.request("DELETE", path, "").status()).isEqualTo(200);
        old.settle(10);

        assertThat(old.reserved(agent).equals(none)).isEqualTo(!kept);
    }

    private void assertRejected(String body, String path) {
        var response = host.request("PUT", DB, body);
        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(422);
        assertThat(SchedulerHost.json(response).findValuesAsText("path")).containsExactly(path);
    }
}
