package io.moorage.pools;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.machine.ProviderException;
import io.moorage.pools.model.PoolReader;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DefinitionTest {
    private final PoolHost pools = new PoolHost();

    @Test
    void shouldExplainInvalidFields() {
        Map.of(
                        "'min': 1", "Is required",
                        "'max': 1001", "1000",
                        "'max': 1, 'min': 2", "Must not exceed 'max'",
                        "'max': 2, 'min': 2, 'budgetPerHour': 0.9", "Does not pay",
                        "'max': 1, 'secrets': {'key': 'aws/key'}", "role that owns the secrets",
                        "'max': 1, 'domain': 'eu/a'", "only if the masters have one",
                        "'max': 1, 'attributes': {'moorage.pool': 'q'}", "reserved",
                        "'max': 1, 'attributes': {'rack': 'a;b:c'}", "letters, digits",
                        "'max': 1, 'runtimes': ['vm']", "or both",
                        "'max': 1, 'idle': 5", "Unknown field")
                .forEach((fields, message) -> {
                    var response = pools.submit("p", PoolHost.SMALL, fields);
                    assertThat(response.status()).as(fields).isEqualTo(422);
                    assertThat(response.body().toUtf8()).contains(message);
                });
    }

    @Test
    void shouldEnforceItsLimits() {
        var types =
                IntStream.rangeClosed(0, PoolReader.TYPES_MAX).mapToObj(i -> PoolHost.SMALL.replace("small", "t" + i));
        assertThat(pools.submit("p", types.collect(Collectors.joining(",")), "'max': 1")
                        .body()
                        .toUtf8())
                .contains("limit 50");
        assertThat(pools.submit("p", PoolHost.SMALL, "'x': '%s'".formatted("x".repeat(PoolKind.DEFINITION_CHARS_MAX)))
                        .body()
                        .toUtf8())
                .contains("exceeds 65536");
        for (int i = 0; i <= PoolKind.POOLS_MAX; i++) {
            assertThat(pools.submit("p" + i, PoolHost.SMALL, "'max': 1").status())
                    .isEqualTo(i < PoolKind.POOLS_MAX ? 201 : 409);
        }
    }

    @Test
    void shouldShowRejectedSettingsAtOnceAndRemoveSuchAPoolAtOnce() {
        pools.fault = call -> Optional.of(ProviderException.Kind.REJECTED);
        pools.submit("p", PoolHost.SMALL, "'min': 1, 'max': 1");
        assertThat(pools.field("state")).isEqualTo("STARTING");
        pools.run(0);
        assertThat(pools.field("state")).isEqualTo("FAILED");
        assertThat(pools.field("message")).contains("1234");
        pools.host.request("DELETE", PoolHost.PATH + "/p", "");
        assertThat(pools.host.committed()).isEmpty();
    }

    @Test
    void shouldRejectChangesThatCouldOrphanMachines() {
        pools.startWithMachine();
        var moved = "{'id': 'p', 'provider': '%s', 'settings': {'region': 'b'}, 'max': 1, 'types': [%s]}";
        var forced = PoolHost.PATH + "?force=true";
        assertThat(pools.host
                        .request("POST", forced, moved.formatted("other", PoolHost.SMALL))
                        .status())
                .isEqualTo(409);
        assertThat(pools.host
                        .request("POST", PoolHost.PATH, moved.formatted("fake", PoolHost.SMALL))
                        .status())
                .isEqualTo(409);
        assertThat(pools.host
                        .request("POST", forced, moved.formatted("fake", PoolHost.SMALL))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void shouldRejectOrFullySupportRandomDefinitions() {
        var values = List.of(
                "null",
                "0",
                "1",
                "-1",
                "0.0001",
                "1e300",
                "true",
                "''",
                "'a'",
                "'1e999'",
                "'a/b'",
                "'a.'",
                "'\\u0000'",
                "[]",
                "{}",
                "[{}]",
                "['docker']");
        var valid = List.of("'p'", "'fake'", "'t'", "1", "512", "2", "0.5", "'x'", "'y'", "1", "3", "['process']", "9");
        var random = new Random(40);
        var statuses = new HashSet<Integer>();
        for (int i = 0; i < 60; i++) {
            var chosen = new ArrayList<>(valid);
            for (int changes = 1 + random.nextInt(2); changes > 0; changes--) {
                chosen.set(random.nextInt(chosen.size()), values.get(random.nextInt(values.size())));
            }
            var body = """
                {'id': %s, 'provider': %s, 'types': [{'name': %s, 'resources': {'cpus': %s, 'mem': %s, 'gpus': %s}, 'pricePerHour': %s}],
                 'attributes': {'a': %s}, 'settings': {'s': %s}, 'min': %s, 'max': %s, 'runtimes': %s, 'budgetPerHour': %s}""".formatted(chosen.toArray());
            var fresh = new PoolHost();
            int status = fresh.host.request("POST", PoolHost.PATH, body).status();
            assertThat(status).as(body).isIn(201, 422);
            statuses.add(status);
            fresh.run(2);
            var before = fresh.machines();
            fresh.host.restart();
            assertThat(fresh.machines()).as(body).isEqualTo(before);
        }
        assertThat(statuses).hasSize(2);
    }

    @Test
    void shouldConvertAPoolToTheFormatAndKeepIt() {
        pools.submit(
                "p", PoolHost.SMALL + "," + PoolHost.LARGE, "'max': 3, 'idleSeconds': 60, 'attributes': {'rack': 7}");
        var described = send("GET", "/p?view=definition", "");
        var definition = described.path("definition").toString();
        assertThat(described.path("converted").asBoolean()).isTrue();
        assertThat(definition).contains("\"idle\":\"1m\"", "\"large\":{\"cpus\":4,\"mem\":\"4GiB\"");

        var plan = send("PUT", "?dryRun=true", definition);
        assertThat(plan.path("after")).isEqualTo(plan.path("before"));
        assertThat(send("PUT", "", definition).path("changed").asBoolean()).isTrue();

        assertThat(send("PUT", "", definition).path("changed").asBoolean()).isFalse();
        assertThat(send("GET", "/p?view=definition", "").path("complete")).isEqualTo(described.path("complete"));
        assertThat(pools.submit("p", PoolHost.SMALL, "'max': 1").status()).isEqualTo(409);
        var once = definition.replaceFirst("\\}$", ", 'terminateUnknown': true}");
        assertThat(send("PUT", "", once).path("changed").asBoolean()).isTrue();
        assertThat(send("GET", "/p", "").toString()).doesNotContain("terminateUnknown");
    }

    @Test
    void shouldExplainInvalidTypesInTheFormat() {
        Map.of(
                        "", "type",
                        "'Big': {'cpus': 1, 'mem': '1GiB', 'pricePerHour': 0}", "lower-case",
                        "'a': {'cpus': 1, 'mem': 1024, 'pricePerHour': 0}", "with a unit",
                        "'a': {'cpus': 1, 'mem': '1GiB', 'gpus': 0.5, 'pricePerHour': 0}", "whole number",
                        "'a': {'cpus': 1, 'mem': '1GiB', 'resources': {'mem': 1}, 'pricePerHour': 0}", "custom")
                .forEach((types, message) -> {
                    var pool = "{'moorage': 1, 'kind': 'pool', 'id': 'p', 'provider': 'fake', 'max': 1, 'types': {%s}}"
                            .formatted(types);
                    var response = pools.host.request("PUT", PoolHost.PATH, pool);
                    assertThat(response.status()).as(types).isEqualTo(422);
                    assertThat(response.body().toUtf8()).contains(message);
                });
    }

    private JsonNode send(String method, String suffix, String body) {
        var response = pools.host.request(method, PoolHost.PATH + suffix, body);
        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(200);
        return ((Parsed.Document) JsonText.parse(response.body().toUtf8())).node();
    }
}
