package io.moorage.pools;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.machine.Machine;
import io.moorage.api.machine.ProviderCall;
import io.moorage.api.machine.ProviderException.Kind;
import io.moorage.api.scheduler.IoCall;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pools at different providers. Pool {@code b} is cheaper than pool {@code a}. */
@Tag("slow")
class SeveralCloudsTest {
    private final PoolHost pools = new PoolHost();

    @Test
    void shouldRentFromTheCheapestProviderAndReportTheCostOfEach() {
        defineBoth();
        pools.waiting = 3;
        pools.run(400);
        pools.host.restart();

        assertThat(rentedFrom()).isEqualTo("bba");
        var rows = pools.host.get("/moorage/v1/pools/costs").path("rows");
        assertThat(rows)
                .map(row ->
                        row.path("pool").asText() + " " + row.path("provider").asText())
                .containsExactly("a cloud-a", "b cloud-b");
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void shouldUseTheOtherProviderWhileTheCheapestFailsAndThenReturnToIt(Kind kind) {
        pools.fault = call -> Optional.of(kind).filter(any -> isCreateIn("b", call));
        defineBoth();
        pools.waiting = 1;
        pools.run(24);
        assertThat(rentedFrom()).isEqualTo("a");
        assertThat(pools.host.get("/moorage/v1/pools/machines").path("failures"))
                .map(failure -> failure.path("pool").asText() + " "
                        + failure.path("step").asText())
                .containsExactly(kind == Kind.NO_CAPACITY ? "b capacity" : "b create");

        pools.fault = call -> Optional.empty();
        pools.run(130);
        pools.waiting = 2;
        pools.run(6);

        // A rejection may concern the type's settings, so the type waits its turn.
        assertThat(rentedFrom()).isEqualTo(kind == Kind.REJECTED ? "aa" : "ab");
    }

    @Test
    void shouldMoveOnAtOnceWhenACloudListsAMachineAndThenIsSoldOut() {
        pools.hangs = call -> isCreateIn("b", call);
        defineBoth();
        pools.waiting = 1;
        pools.run(8);
        var call = pools.host.io().providers().calls().getFirst();
        var id = ((ProviderCall.CreateMachine) call.call()).machineId();
        pools.cloud.put(id, Machine.State.STARTING);
        pools.run(8);

        pools.cloud.remove(id);
        pools.host.io().providers().fail(call.id(), Kind.NO_CAPACITY, "Sold out.");
        pools.run(4);

        assertThat(rentedFrom()).isEqualTo("a");
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 31})
    void shouldRentWhileThePoolsOfAnotherProviderHang(int hung) {
        pools.hangs =
                call -> call.account().pool().startsWith("h") && call.call() instanceof ProviderCall.CreateMachine;
        IntStream.range(0, hung).forEach(i -> define("h" + i + "x", 9, "'min': 20, 'max': 20"));
        define("a", 1, "'max': 3");
        pools.run(30);
        pools.hangs = call -> call.account().pool().startsWith("h");
        pools.run(40);

        define("a", 1, "'min': 3, 'max': 3");
        pools.run(30);

        assertThat(rentedFrom()).isEqualTo("aaa");
    }

    @Test
    void shouldRemoveAPoolWithItsMachinesWhenItsTimeIsUpAlsoAfterAFailover() {
        define("a", 1, "'min': 1, 'max': 1, 'removeAfterSeconds': 60");
        pools.run(40);
        pools.host.restart();
        pools.run(10);
        assertThat(rentedFrom()).isEqualTo("a");

        pools.run(30);

        assertThat(pools.cloud).isEmpty();
        assertThat(pools.host.request("GET", PoolHost.PATH + "/a", "").status()).isEqualTo(404);
    }

    @Test
    void shouldKeepTheMachinesAndTheLifetimeWhenTheSourceChanges() {
        var pool = "{'moorage':1,'kind':'pool','id':'a','provider':'fake','min':1,'max':1,'removeAfter':'60s',"
                + "'types':{'small':{'cpus':1,'mem':'1GiB','pricePerHour':1}},'source':'%s'}";
        var created = pools.host.request("PUT", PoolHost.PATH, pool.formatted("dir"));
        assertThat(created.status()).as(created.body().toUtf8()).isEqualTo(201);
        pools.run(40);

        pools.host.request("PUT", PoolHost.PATH + "?takeOver=true", pool.formatted("owner:application:shop"));
        pools.host.restart();
        pools.run(10);
        assertThat(pools.host.get(PoolHost.PATH + "/a").path("owner").asText()).isEqualTo("application:shop");
        assertThat(pools.cloud).hasSize(1);
        assertThat(pools.creates).hasSize(1);

        pools.run(30);
        assertThat(pools.cloud).isEmpty();
    }

    private void defineBoth() {
        define("a", 0.6, "'max': 2");
        define("b", 0.4, "'max': 2");
    }

    private void define(String id, double price, String fields) {
        var response = pools.host.request(
                "POST",
                PoolHost.PATH,
                "{'id': '%s', 'provider': 'cloud-%s', 'types': [%s], %s}"
                        .formatted(id, id.charAt(0), PoolHost.SMALL.replace("0.5", String.valueOf(price)), fields));
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
    }

    /** Returns the first letter of each machine's pool, in the order of creation. */
    private String rentedFrom() {
        return String.join(
                "", pools.cloud.keySet().stream().map(id -> id.substring(0, 1)).toList());
    }

    private static boolean isCreateIn(String pool, IoCall.CallProvider call) {
        return call.account().pool().equals(pool) && call.call() instanceof ProviderCall.CreateMachine;
    }
}
