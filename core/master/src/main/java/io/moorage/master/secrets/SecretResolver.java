package io.moorage.master.secrets;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.SecretRules;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskSettings;
import io.moorage.api.tenancy.Environment;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.command.secrets.SecretAccess;
import io.moorage.engine.state.ClusterState;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.master.server.HttpException;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Gives an agent the secrets of a task that is starting on it or follows them. Values never pass through the engine. Thread-safe. */
public final class SecretResolver {
    /** A secret that keeps a task from starting. The name is spelled as in the task. */
    public record Wait(TaskKey task, AgentId agentId, Role role, String name, String message) {}

    private final Supplier<ClusterState> state;
    private final SecretCipher cipher;
    private final ExternalStores stores;
    private final TaskTokens tokens;
    private final Consumer<SecretId> generator;
    private final Map<TaskKey, List<Wait>> waits = new ConcurrentHashMap<>();

    public SecretResolver(
            Supplier<ClusterState> state,
            SecretCipher cipher,
            ExternalStores stores,
            Consumer<SecretId> generator,
            TaskTokens tokens) {
        this.tokens = tokens;
        this.generator = generator;
        this.state = state;
        this.cipher = cipher;
        this.stores = stores;
    }

    /** Returns all values or none. Blocks. */
    public ToAgent.SecretValues resolve(AgentId agentId, ToMaster.ResolveSecrets request) {
        var task = new SecretAccess(state.get(), agentId).requester(request).orElse(null);
        if (task == null) {
            return new ToAgent.SecretValues(
                    request.requestId(),
                    List.of(),
                    "Waiting for secrets: the master has no such starting task on this agent.");
        }
        var values = new ArrayList<Blob>();
        var missing = new LinkedHashSet<Wait>();
        for (var reference : request.references()) {
            if (reference.token().isPresent()) {
                values.add(tokens.issue(agentId, task, reference.token().get()));
                continue;
            }
            var id = new SecretId(task.role(), SecretRules.withoutVersion(reference.name()));
            var version = SecretRules.version(reference.name());
            try {
                if (TaskSettings.of(task.info()).generatedSecrets().contains(reference.name()) && version.isEmpty()) {
                    generateIfMissing(id);
                }
                var value = reference.inline().isEmpty()
                        ? (version.isPresent() ? read(id, version.get()) : read(id))
                        : cipher.decryptInline(
                                        task.key().frameworkId(),
                                        reference.inline().get())
                                .orElseThrow(() -> new IOException(
                                        "this master lacks its key. Kill the task and launch it again"));
                values.add(
                        reference.key().isPresent()
                                ? entry(value, reference.key().get())
                                : value);
            } catch (IOException e) {
                missing.add(new Wait(
                        task.key(),
                        agentId,
                        task.role(),
                        reference.name(),
                        "Waiting for %s: %s.".formatted(id, e.getMessage())));
            }
        }
        if (missing.isEmpty()) {
            waits.remove(task.key());
            return new ToAgent.SecretValues(request.requestId(), values, "");
        }
        waits.put(task.key(), List.copyOf(missing));
        return new ToAgent.SecretValues(
                request.requestId(),
                List.of(),
                missing.stream().map(Wait::message).collect(Collectors.joining(" ")));
    }

    /** Returns the versions of the secrets and tokens that the agent's tasks follow. */
    public ToAgent.SecretVersions versions(AgentId agentId, ToMaster.CheckSecrets request) {
        return new SecretAccess(state.get(), agentId).versions(request, Instant.now(), tokens.ttl(), tokens.signer());
    }

    private void generateIfMissing(SecretId id) throws IOException {
        if (!state.get().decided().secrets().containsKey(id) && stores.read(id).isEmpty()) {
            try {
                generator.accept(id);
            } catch (HttpException e) {
                throw new IOException(e.getMessage(), e);
            }
            throw new IOException("it is being generated. If that lasts, check the limit on secrets");
        }
    }

    public List<Wait> waiting() {
        prune();
        return waits.values().stream().flatMap(List::stream).toList();
    }

    /** Deletes the records of tasks that are no longer starting. */
    public void prune() {
        waits.values()
                .removeIf(all -> !new SecretAccess(state.get(), all.getFirst().agentId())
                        .isStarting(all.getFirst().task()));
    }

    /** Returns the value from the built-in store or another one. Blocks. */
    public Blob read(SecretId id) throws IOException {
        var stored = state.get().decided().secrets().get(id);
        if (stored != null) {
            return cipher.decrypt(stored)
                    .orElseThrow(() -> new IOException(
                            "this master lacks its key. Restore the master's key file, or set the secret again"));
        }
        return stores.read(id)
                .orElseThrow(() -> new IOException(
                        "it does not exist. Run 'moor secret set %s%s'".formatted(id.name(), options(id.role()))));
    }

    /** Returns one version from the built-in store; other stores have none. */
    Blob read(SecretId id, int number) throws IOException {
        var stored = state.get().decided().secrets().get(id);
        if (stored == null) {
            throw new IOException(
                    "version %d does not exist, because the secret is not stored. Set it with 'moor secret set %s%s', and name it without a version"
                            .formatted(number, id.name(), options(id.role())));
        }
        var version = stored.version(number)
                .orElseThrow(() -> new IOException("version %d %s. Use one that 'moor secret history %s%s' lists"
                        .formatted(
                                number,
                                number > stored.newest().number() ? "does not exist" : "is no longer kept",
                                id.name(),
                                options(id.role()))));
        return cipher.decrypt(id, version)
                .orElseThrow(() -> new IOException(
                        "this master lacks the key of version %d. Restore the master's key file, or use another version"
                                .formatted(number)));
    }

    /** Returns the options of {@code moor secret} that select a role. */
    private static String options(Role role) {
        var base = Environment.baseOf(role);
        return Environment.of(role)
                .filter(environment -> environment.role(base).equals(role))
                .map(environment -> " --env " + environment.id() + roleOption(base))
                .orElseGet(() -> roleOption(role));
    }

    private static String roleOption(Role role) {
        return role.equals(Role.DEFAULT) ? "" : " --role " + role.value();
    }

    private static Blob entry(Blob value, String key) throws IOException {
        var problem = "it is not a JSON object with the string '%.60s'".formatted(key);
        try {
            if (Json.decodeValue(value.toUtf8()) instanceof JsonObject json
                    && json.getValue(key) instanceof String text) {
                return Blob.utf8(text);
            }
        } catch (DecodeException ignored) {
            // The parser's message quotes the value.
        }
        throw new IOException(problem);
    }
}
