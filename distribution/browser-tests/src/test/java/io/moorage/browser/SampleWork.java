package io.moorage.browser;

import static io.moorage.browser.DetailPageTest.awaitDeployed;
import static io.moorage.browser.DetailPageTest.json;

import io.moorage.master.usage.AgentUsage;
import io.moorage.master.usage.Quantities;
import io.moorage.master.usage.Usage;
import io.moorage.master.usage.UsageKey;
import io.moorage.master.usage.UsageOwner;
import io.moorage.master.usage.UsageSums;
import io.moorage.master.usage.history.Block;
import io.moorage.master.usage.history.Resolution;
import io.moorage.master.usage.history.UsageStore;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Fills a cluster with the work of a small company, so that every page of the web UI has content. */
record SampleWork(LocalCluster up) {
    private static final String SERVER = "echo listening on port $PORT0; echo GET /cart 200; exec sleep 3600";

    void submit() throws Exception {
        up.kill();
        writeUsageHistory();
        up.startAgain();
        configure();
        services();
        cronJobs();
        batches();
        up.api().post("/moorage/v1/workloads/engine", json("""
                {'id':'training','role':'ml','template':{'cpus':0.2,'mem':128,'components':{
                  'head':{'ports':{'ui':1},'volume':64,'command':'echo head of $CLUSTER_ID; exec sleep 3600'},
                  'worker':{'scalable':true,'count':2,'after':['head'],'command':'echo joined; exec sleep 3600'}},
                 'endpoints':{'dashboard':'http://{{HEAD_IP}}:{{HEAD_PORT_UI}}'},
                 'hints':{'Submit a job':'moor exec {{HEAD_TASK}} -- submit job.py'}}}"""));
        up.await(
                "the engine is ready",
                () -> up.api()
                        .get("/moorage/v1/workloads/engine/training")
                        .path("state")
                        .asText()
                        .equals("READY"));
        up.await(
                "the workflow has finished",
                () -> up.api().get("/moorage/v1/batch/release").has("endedAt"));
        up.await(
                "the app has scaled down",
                () -> up.services().app("/shop/search").path("instances").asInt() == 2);
    }

    private void configure() throws Exception {
        up.api()
                .put(
                        "/moorage/v1/quota/shop",
                        json("{'guarantees':{'cpus':1,'mem':512},'limits':{'cpus':4,'mem':2048}}"));
        up.api().put("/moorage/v1/weights/shop", json("{'weight':2}"));
        up.api().put("/moorage/v1/secrets/db/password?role=shop", json("{'value':'example'}"));
        var zip = NotePluginZip.write(up.data().resolve("master/plugins"));
        up.api().post("/moorage/v1/plugins", NotePluginZip.installRequest(zip).toString());
    }

    private void services() throws IOException {
        up.services().create(json("""
                {'id':'/shop/web','role':'shop','cmd':'%s','cpus':0.2,'mem':64,'instances':3,
                 'secrets':{'db':{'source':'db/password'}},'env':{'RELEASE':'1.4','DB_PASSWORD':{'secret':'db'}},
                 'files':{'etc/web.conf':'listen {{PORT0}}\\nrelease {{RELEASE}}\\n'},
                 'healthChecks':[{'protocol':'COMMAND','command':{'value':'true'},'delaySeconds':0,
                   'intervalSeconds':2,'timeoutSeconds':1,'maxConsecutiveFailures':0}]}""".formatted(SERVER)));
        up.services().create(json("""
                {'id':'/shop/search','role':'shop','cmd':'%s','cpus':0.1,'mem':64,'instances':3,
                 'autoscale':{'minInstances':2,'maxInstances':6,'cpuPercent':70,'stabilizationSeconds':0}}""".formatted(SERVER)));
        up.api().post("/v2/pods", json("""
                {'id':'/shop/cache','role':'shop','containers':[
                 {'name':'store','exec':{'command':{'shell':'echo ready; exec sleep 3600'}},'resources':{'cpus':0.1,'mem':64}},
                 {'name':'exporter','exec':{'command':{'shell':'echo ready; exec sleep 3600'}},'resources':{'cpus':0.05,'mem':32}}]}"""));
        up.services()
                .create(json("{'id':'/ml/inference','role':'ml','cmd':'%s','cpus':64,'mem':512}".formatted(SERVER)));
        up.services().create(json("""
                {'id':'/shop/mailer','role':'shop','cmd':'echo Cannot reach the mail server >&2; exit 1',
                 'cpus':0.1,'mem':32,'backoffSeconds':2,'backoffFactor':4}"""));
        up.services().create(json("""
                {'id':'/shop/db','role':'shop','cmd':'exec sleep 3600','cpus':0.1,'mem':32,
                 'container':{'volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':8}}]}}"""));
        awaitDeployed("shop/db");
        awaitDeployed("shop/web");
        up.api().put("/v2/apps/shop/web", json("{'env':{'RELEASE':'1.5','DB_PASSWORD':{'secret':'db'}}}"));
        awaitDeployed("shop/web");
    }

    private void cronJobs() throws IOException {
        var size = "'cpus':0.1,'mem':32,'disk':1,'retries':0";
        up.api().post("/v1/scheduler/iso8601", json("""
                {'name':'extract','description':'Exports the orders.','schedule':'R/2020-01-01T00:00:00Z/PT20S',
                 'command':'sleep 4',%s}""".formatted(size)));
        var dependent = "{'name':'%s','parents':['%s'],'command':'%s',%s}";
        up.api().post("/v1/scheduler/dependency", json(dependent.formatted("transform", "extract", "sleep 2", size)));
        up.api().post("/v1/scheduler/dependency", json(dependent.formatted("publish", "transform", "exit 2", size)));
    }

    private void batches() throws IOException {
        up.api().put("/moorage/v1/batch/_stored/daily", json("""
                {'id':'daily','role':'shop','parameters':[{'name':'DAY'}],'array':1,'command':'echo $DAY'}"""));
        up.api().post("/moorage/v1/batch/_stored/daily/runs", json("{'parameters':{'DAY':'2026-03-01'}}"));
        up.api().post("/moorage/v1/batch", json("""
                {'id':'thumbnails','role':'ml','array':400,'concurrency':2,'cpus':0.1,'mem':32,
                 'command':'sleep 3; test $MOORAGE_INDEX -ne 3'}"""));
        up.api().post("/moorage/v1/batch", json("""
                {'id':'gallery','role':'ml','array':1,'after':['thumbnails'],'command':'true'}"""));
        up.api().post("/moorage/v1/batch", json("""
                {'id':'release','cpus':0.1,'mem':32,'command':'sleep 3','steps':[{'name':'build'},
                 {'name':'test','after':['build'],'array':3},{'name':'lint','after':['build']},
                 {'name':'deploy','after':['test','lint']},{'name':'alert','afterFailure':['test']}]}"""));
    }

    /** Writes 20 hours in which one service used a fraction of its request. */
    private void writeUsageHistory() throws IOException {
        var store = new UsageStore(up.data().resolve("master/plugins").resolveSibling("usage"));
        var step = Resolution.TEN_MINUTES;
        var key = new UsageKey(new UsageOwner("shop", "", List.of()), "service", "/shop/web", "");
        var size = new Quantities(2, 1024, 0, 0);
        long start = step.start(Instant.now().minus(Duration.ofHours(22)).toEpochMilli());
        for (int i = 0; i < 120; i++) {
            var used = new Quantities(0.5 + 0.3 * Math.sin(i / 12.0), 300 + i, 0, 0);
            var sums = new UsageSums();
            sums.add(key, new Usage(size.times(600), size.times(600), used.times(600), 600, 600, used, size));
            sums.add("agent", new AgentUsage(new Quantities(8, 8192, 0, 0).times(600), Usage.NONE));
            long from = start + i * step.millis();
            store.write(new Block(step, from, from + step.millis(), step.millis()), sums);
        }
    }
}
