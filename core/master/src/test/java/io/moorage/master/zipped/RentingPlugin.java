package io.moorage.master.zipped;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.machine.MachineType;
import io.moorage.api.machine.ProviderAccount;
import io.moorage.api.machine.ProviderCall;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.Turn;
import io.moorage.workload.TurnScheduler;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.pf4j.Extension;

/** Calls the provider that a request names, and returns the results so far. */
@Extension
public final class RentingPlugin implements SchedulerFactory {
    @Override
    public SchedulerDescription describe() {
        return TurnScheduler.describe("renting", List.of("/renting"));
    }

    @Override
    public Scheduler create(Start start) {
        return new Renting();
    }

    private static final class Renting extends TurnScheduler {
        private final List<String> results = new ArrayList<>();

        @Override
        protected Response answer(Turn turn, Request request) {
            var call = Call.of(request);
            var account = new ProviderAccount(
                    call.parameter("provider").orElse(""), "pool", Map.of(), Role.DEFAULT, Map.of());
            var type = new MachineType("small", Resources.of(1, 256, 0), false, Map.of());
            var calls = new ArrayList<ProviderCall>();
            call.parameters("list").forEach(any -> calls.add(new ProviderCall.ListMachines()));
            call.parameters("delete").forEach(id -> calls.add(new ProviderCall.DeleteMachine(id)));
            call.parameters("create")
                    .forEach(id -> calls.add(new ProviderCall.CreateMachine(
                            id,
                            type,
                            new TreeMap<>(Map.of(MachineAttributes.MACHINE, id)),
                            Optional.empty(),
                            turn.now().plusSeconds(600))));
            calls.forEach(each -> turn.io(new IoCall.CallProvider("call", account, each)));
            return Answer.text(200, String.join("\n", results));
        }

        @Override
        protected void onIoEvent(Turn turn, IoEvent event) {
            results.add(event.toString());
        }

        @Override
        protected Response failure() {
            return Answer.empty(500);
        }

        @Override
        protected void on(Turn turn, SchedulerEvent event) {}

        @Override
        protected void settle(Turn turn) {}
    }
}
