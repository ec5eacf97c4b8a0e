package io.moorage.cli.migration.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Resources;
import io.moorage.cli.Terminal;
import io.moorage.cli.client.Json;
import io.moorage.cli.migration.plan.Item.Change;
import io.moorage.cli.migration.plan.Item.Status;
import io.moorage.cli.migration.source.Inventory;
import io.moorage.cli.migration.source.SavedResponses;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanTest {
    private static final Path RECORDED = Path.of("src/fixtures/resources/recorded");
    private static final String SOURCE = "http://old:8080";

    private final Inventory old = read("site");
    private final Inventory here = read("site-2016");

    private static Inventory read(String site) {
        var saved = new SavedResponses(RECORDED.resolve(site));
        var inventory = new Inventory();
        inventory.readMesos(saved);
        inventory.readMarathon(saved);
        inventory.readChronos(saved);
        return inventory;
    }

    @ParameterizedTest
    @CsvSource({
        "0, false, http://old:8080, PRESENT",
        "2, false, http://old:8080, PRESENT",
        "0, true, http://old:8080, UPDATE",
        "2, true, http://old:8080, SKIPPED",
        "0, true, http://other:8080, SKIPPED",
        "0, true, saved responses, UPDATE"
    })
    void shouldReplaceOnlyAStoppedCopyOfAChangedApp(int running, boolean changed, String source, Status expected) {
        var web = (ObjectNode) old.get(Inventory.APPS).at("/apps/0");
        here.get(Inventory.APPS)
                .withArrayProperty("apps")
                .add(new ServiceSpec(web).imported(source, 2).put("instances", running));
        web.put("instances", 0).put("version", "later").put("mem", changed ? 64.0 : 32.0);

        var item = web();

        assertThat(item.status()).isEqualTo(expected);
        assertThat(item.change()
                        .map(change -> new ServiceSpec(((Change.Service) change).definition()).importedInstances()))
                .isEqualTo(expected == Status.UPDATE ? Optional.of(2) : Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({"MESOS, docker, 1", "MESOS, appc, 1", "DOCKER, docker, 0"})
    void shouldWarnOfAnImageThatMesosRanByOtherRules(String type, String field, int warnings) {
        var web = (ObjectNode) old.get(Inventory.APPS).at("/apps/0");
        web.putObject("container").put("type", type).putObject(field).put("image", "web");

        assertThat(web().notes()).filteredOn(note -> note.contains("image")).hasSize(warnings);
    }

    @Test
    void shouldLeaveAppsAndGroupsThatWereNotImported() {
        here.get(Inventory.APPS)
                .withArrayProperty("apps")
                .addObject()
                .put("id", "/shop/web")
                .put("instances", 0);

        assertThat(lines(new WorkloadPlan(old, here).services(SOURCE)))
                .contains("skipped app /shop/web", "skipped group /shop", "create app /shop/db");
    }

    @ParameterizedTest
    @CsvSource({"marathon, , MESOS, marathon", "root, , MESOS, ", "marathon, www, MESOS, www", "marathon, , DOCKER, "})
    void shouldGiveAnAppMarathonsUser(String marathon, String own, String type, String expected) {
        old.get(Inventory.INFO).withObject("/marathon_config").put("mesos_user", marathon);
        old.get(Inventory.APPS)
                .withObject("/apps/0")
                .put("user", own)
                .putObject("container")
                .put("type", type);

        assertThat(((Change.Service) web().change().orElseThrow())
                        .definition()
                        .path("user")
                        .textValue())
                .isEqualTo(expected);
    }

    @Test
    void shouldNameWhatAnAppLosesOfItsSite() {
        old.get(Inventory.INFO)
                .withObject("/marathon_config")
                .put("mesos_role", "slave_public")
                .put("env_vars_prefix", "M_");
        var web = old.get(Inventory.APPS).withObject("/apps/0");
        web.remove("acceptedResourceRoles");
        web.putObject("labels")
                .put("HAPROXY_0_VHOST", "a.test")
                .put("HAPROXY_0_AUTH", "r:u:h")
                .put("VIP_0", "/web:80")
                .put("HAPROXY_0_USE_HSTS", "true");
        old.get(Inventory.APPS).withArrayProperty("apps").add(web.deepCopy().put("id", "/a-blue"));
        web.putObject("env").put("DB", "db.marathon.l4lb.thisdcos.directory");

        assertThat(String.join("\n", web().notes()))
                .contains(
                        "Port 0 gets no traffic",
                        "HAPROXY_0_USE_HSTS",
                        "'a.test' with '/a-blue'",
                        "prefix 'M_'",
                        "the name 'web.shop.moorage'",
                        "thisdcos.directory");
        assertThat(((Change.Service) web().change().orElseThrow()).definition().path("acceptedResourceRoles"))
                .hasToString("[\"*\"]");
    }

    @Test
    void shouldNoticeEditsOfAJobButNotItsRuns() {
        var job = (ObjectNode) old.get(Inventory.JOBS).get(1);
        var imported = new JobSpec(new JobSpec(job).imported(SOURCE));
        job.put("successCount", 500).put("disabled", true).put("schedule", "R/2024-06-01T02:00:00.000+02:00/P1D");

        assertThat(imported.json().has("uris")).isFalse();
        assertThat(imported.matches(new JobSpec(job))).isTrue();
        assertThat(imported.matches(new JobSpec(job).withSchedule("R/2024-06-01T03:00:00.000+02:00/P1D")))
                .isFalse();
        assertThat(imported.matches(new JobSpec(job.put("command", "false")))).isFalse();
    }

    @Test
    void shouldCompleteReservationsAndQuotasWhenHostsHaveJoined() {
        assertThat(lines(new RolePlan(old, here).quotas()))
                .containsExactly("waiting quota batch", "waiting quota shop");
        assertThat(lines(new HostPlan(old, here).reservations()))
                .containsExactly(
                        "waiting reservation shop on node1",
                        "manual volume shop on node1",
                        "manual reservation shop on node1",
                        "manual reservation edge on node1",
                        "waiting reservation shop on node2");

        ObjectNode joined = old.get(Inventory.AGENTS).at("/slaves/1").deepCopy();
        joined.withObject("/reserved_resources_full/shop/0/scalar").put("value", 1);
        here.get(Inventory.AGENTS).withArrayProperty("slaves").add(joined);

        assertThat(lines(new RolePlan(old, here).quotas())).containsExactly("waiting quota batch", "create quota shop");
        var reserve = (Change.Reserve)
                new HostPlan(old, here).reservations().getLast().change().orElseThrow();
        assertThat(reserve.resources().flattened()).isEqualTo(Resources.of(3, 0, 0));
    }

    @Test
    void shouldReadAnOldGuaranteeAsALimitToo() {
        assertThat(new RolePlan(read("site-2016"), read("site"))
                        .quotas()
                        .getFirst()
                        .change())
                .contains(new Change.Quota(Map.of("cpus", 2.0), Map.of("cpus", 2.0)));
    }

    @Test
    void shouldListASecretUntilTheRoleOfItsUsersHasIt() {
        var stored = Json.object().putArray("secrets");
        stored.addObject().put("name", "shop/key").put("role", "*");
        var missing = new WorkloadPlan(old, here).secrets(stored);

        assertThat(lines(missing)).containsExactly("manual secret shop/key");
        assertThat(missing.getFirst().notes())
                .containsExactly("Set it with 'moor secret set shop/key --role shop'. Used by /shop/web.");
        stored.addObject().put("name", "shop/key").put("role", "shop");
        assertThat(new WorkloadPlan(old, here).secrets(stored)).isEmpty();
    }

    @Test
    void shouldListWhatNeedsAHand() {
        assertThat(lines(new RolePlan(old, here).frameworks()))
                .singleElement()
                .asString()
                .contains("kafka");
        assertThat(lines(new HostPlan(old, here).maintenance(Terminal.NOW)))
                .containsExactly("create maintenance node2", "skipped maintenance node1");
    }

    @Test
    void shouldOrderServicesByTheirOwnAndTheirGroupsDependencies() {
        old.get(Inventory.APPS).withObject("/apps/1").putArray("dependencies").add("../web");
        old.get(Inventory.APPS).withObject("/apps/0").remove("dependencies");
        var dependencies = Dependencies.ofServices(old);

        assertThat(dependencies.of("/shop/db")).containsExactlyInAnyOrder("/shop/web", "/private");
        assertThat(dependencies.order(List.of("/shop/db", "/shop/web", "/private")))
                .containsExactly("/private", "/shop/web", "/shop/db");
    }

    private Item web() {
        return new WorkloadPlan(old, here)
                .services(SOURCE).stream()
                        .filter(item -> item.id().equals("/shop/web"))
                        .findFirst()
                        .orElseThrow();
    }

    private static List<String> lines(List<Item> items) {
        return items.stream()
                .map(item -> String.join(" ", item.status().label(), item.kind(), item.id()))
                .toList();
    }
}
