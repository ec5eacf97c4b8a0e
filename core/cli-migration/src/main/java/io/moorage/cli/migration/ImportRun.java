package io.moorage.cli.migration;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.migration.plan.HostPlan;
import io.moorage.cli.migration.plan.Item;
import io.moorage.cli.migration.plan.Item.Status;
import io.moorage.cli.migration.plan.RolePlan;
import io.moorage.cli.migration.plan.WorkloadPlan;
import io.moorage.cli.migration.source.Api;
import io.moorage.cli.migration.source.Inventory;
import io.moorage.cli.migration.source.SavedResponses;
import io.moorage.cli.migration.source.ThisCluster;
import io.moorage.protocol.api.SecretApi;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One report or {@code --apply}. It reads every source completely, and never writes to one. */
record ImportRun(AskingVerb verb, Optional<Api> mesos, Optional<Api> marathon, Optional<Api> chronos) {
    ExitCode run(boolean apply, Optional<Path> save) {
        var old = new Inventory();
        mesos.ifPresent(old::readMesos);
        marathon.ifPresent(old::readMarathon);
        chronos.ifPresent(old::readChronos);
        save.ifPresent(directory -> new SavedResponses(directory).save(old.responses()));

        var master = verb.master();
        var importer = new Importer(master);
        var planned = new ImportReport(
                plan(old, master).stream().map(importer::validate).toList());
        verb.say((Object) planned.text());
        if (!apply) {
            verb.say("Nothing was changed. With --apply, services are created stopped and jobs suspended.");
            verb.answer(planned.json(false));
            return ExitCode.OK;
        }
        var applied =
                new ImportReport(planned.items().stream().map(importer::apply).toList());
        var failed = applied.items().stream()
                .filter(item -> item.status() == Status.FAILED)
                .toList();
        if (!failed.isEmpty()) {
            verb.say((Object) ("\n" + new ImportReport(failed).text()));
        }
        verb.say("Applied. %s".formatted(applied.summary()));
        warnOfFirewall(applied.items());
        verb.say("Move each workload with 'moor import cutover ID'.");
        verb.answer(applied.json(true));
        return failed.isEmpty() ? ExitCode.OK : ExitCode.REFUSED;
    }

    /** A cutover cannot notice that the firewall drops the traffic, because health checks pass it. */
    private void warnOfFirewall(List<Item> items) {
        items.stream()
                .filter(item -> item.kind().equals("app") || item.kind().equals("pod"))
                .map(Item::id)
                .filter(id -> verb.master()
                        .get(MasterClient.path("/v2/discovery/apps", id))
                        .json()
                        .has("protection"))
                .findFirst()
                .ifPresent(id -> verb.warn(
                        "The firewall closes services such as '%s' to your load balancers and to the tasks on Mesos. Admit them before a cutover; see docs/start/from-mesos.md#move-the-workloads."
                                .formatted(id)));
    }

    private List<Item> plan(Inventory old, MasterClient master) {
        var cluster = new ThisCluster(master);
        var here = new Inventory();
        mesos.ifPresent(given -> here.readMesos(cluster));
        marathon.ifPresent(given -> here.readMarathon(cluster));
        chronos.ifPresent(given -> here.readChronos(cluster));

        var roles = new RolePlan(old, here);
        var hosts = new HostPlan(old, here);
        var workloads = new WorkloadPlan(old, here);
        var items = new ArrayList<Item>();
        items.addAll(roles.quotas());
        items.addAll(roles.weights());
        items.addAll(hosts.reservations());
        items.addAll(hosts.maintenance(verb.now()));
        marathon.ifPresent(source -> items.addAll(workloads.services(source.address())));
        chronos.ifPresent(source -> items.addAll(workloads.jobs(source.address())));
        // A caller who may not list secrets sees all of them as missing.
        var secrets = master.send(ApiRequest.of(SecretApi.LIST_SECRETS)).json().path("secrets");
        items.addAll(workloads.secrets(secrets));
        items.addAll(roles.frameworks());
        return items;
    }
}
