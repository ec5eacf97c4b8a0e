package io.moorage.master.certificates;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.SecretRules;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.engine.change.SecretId;
import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.PluginDeclarations;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.plugins.PluginHost;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** Reads from the catalog of services which secrets workloads name as certificates, and which host names have none. */
public record NamedCertificates(
        MasterLoop loop,
        PluginHost plugins,
        BiFunction<PluginHost.Answerer, Request, CompletableFuture<Response>> send) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** @param granted whether the launch policy still allows the host name for the app's role */
    record Use(String host, String app, SecretId secret, boolean granted) {}

    /** Returns the uses by the caller's apps, in the order of their IDs. Blocks. */
    List<Use> list(Requester caller) throws IOException {
        return get("certificates", caller)
                .path("certificates")
                .valueStream()
                .filter(use ->
                        SecretRules.nameProblem(use.path("secret").asText()).isEmpty())
                .map(use -> new Use(
                        use.path("host").asText(),
                        use.path("app").asText(),
                        new SecretId(
                                new Role(use.path("role").asText()),
                                use.path("secret").asText()),
                        use.path("granted").asBoolean()))
                .toList();
    }

    /** Returns the host names of all roles that need an automatic certificate. Blocks. */
    List<AutomaticHost> automatic(LaunchPolicy policy) throws IOException {
        return get("automatic-hosts", Requester.of(List.of(), policy))
                .path("hosts")
                .propertyStream()
                .map(host -> new AutomaticHost(
                        host.getKey(),
                        host.getValue()
                                .valueStream()
                                .map(NamedCertificates::claim)
                                .toList()))
                .toList();
    }

    /** Returns whether the caller may read the catalog. */
    boolean isOpenTo(Caller caller, Authority authority) {
        return catalog().stream().anyMatch(declared -> authority.mayUse(caller, declared.plugin(), true));
    }

    private Optional<PluginDeclarations.Declared> catalog() {
        return PluginDeclarations.of(loop.published().state().decided()).catalog();
    }

    private static AutomaticHost.Claim claim(JsonNode json) {
        return new AutomaticHost.Claim(
                json.path("app").asText(),
                json.path("kind").asText(),
                new Role(json.path("role").asText()));
    }

    private JsonNode get(String resource, Requester caller) throws IOException {
        var catalog = catalog().orElseThrow(() -> new IOException("No plugin serves the catalog of services."));
        var answerer = plugins.answerer(catalog.plugin())
                .orElseThrow(() -> new IOException("The service framework is not running."));
        var path = catalog.traits().catalog().orElseThrow() + "/" + resource;
        var request = new Request("GET", path, Map.of(), Map.of(), Blob.EMPTY, caller);
        Response response;
        try {
            response = send.apply(answerer, request)
                    .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException e) {
            throw new IOException("The service framework did not respond.", e);
        }
        if (response.status() != 200
                || !(JsonText.parseBytes(response.body().toBytes()) instanceof Parsed.Document(var json))) {
            throw new IOException("The service framework responded with status %d.".formatted(response.status()));
        }
        return json;
    }
}
