package io.moorage.batch.engine;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.batch.model.JobDefinition;
import io.moorage.batch.model.JobLimits;
import io.moorage.batch.model.StoredDefinition;
import io.moorage.batch.model.StoredForm;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Result;
import io.moorage.framework.state.Quarantine;
import io.moorage.workload.spec.Admission;
import io.moorage.workload.state.StateWriter;
import io.moorage.workload.state.StoredJson;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The definitions that can be run by name. Each is stored with the role and user that its author was given, so that an
 * operator who runs it does not lend it more rights. A run is an ordinary job and does not refer back to it.
 */
public final class StoredDefinitions {
    private static final SharedLimit LIMIT = new SharedLimit(JobLimits.STORED_MAX, "stored definitions");

    private final SortedMap<String, StoredDefinition> byId = new TreeMap<>();
    private final StateWriter writer;
    private final Quarantine quarantine;

    StoredDefinitions(StateWriter writer, Quarantine quarantine) {
        this.writer = writer;
        this.quarantine = quarantine;
    }

    /** Returns the definitions in the caller's roles. */
    public Stream<StoredDefinition> all(Requester caller) {
        return byId.values().stream().filter(stored -> caller.owns(stored.role()));
    }

    public Result<StoredDefinition> get(Requester caller, String id) {
        var stored = byId.get(id);
        return stored != null && caller.owns(stored.role())
                ? new Result.Ok<>(stored)
                : Result.refused(Kind.NOT_FOUND, "Stored definition '%.80s' does not exist.", id);
    }

    /** Returns the jobs of the definition whose runs have such an ID; empty if there is none. */
    List<JobDefinition> jobsOfRun(String id) {
        var stored = byId.get(id.substring(0, Math.max(0, id.lastIndexOf('-'))));
        return stored == null ? List.of() : stored.jobs();
    }

    /** Creates or replaces a definition. Unless {@code keep} is set, it is only validated. */
    public Result<StoredDefinition> put(Requester caller, String id, JsonNode body, boolean keep) {
        var old = Optional.ofNullable(byId.get(id));
        var key = StateKey.STORED.of(id);
        if (old.isPresent() ? !caller.owns(old.get().role()) : caller.confined() && quarantine.contains(key)) {
            return Result.refused(Kind.CONFLICT, "%s", Admission.taken(id));
        }
        var lossy = old.flatMap(one -> StoredForm.checkEdit(id, one.jobs().getFirst(), body));
        if (lossy.isPresent()) {
            return new Result.Refused<>(lossy.get());
        }
        var previous = old.map(StoredDefinition::jobs).orElse(List.of());
        return StoredForm.readStored(
                        old.map(one -> JobAdmission.withRole(body, one.role())).orElse(body))
                .flatMap(given -> given.id().equals(id)
                        ? JobAdmission.admit(caller, given.jobs(), previous)
                                .flatMap(jobs -> JobAdmission.checkPrefixes(caller, jobs, previous))
                                .flatMap(given::withJobs)
                        : Commands.otherId(id))
                .flatMap(stored -> old.isPresent() || hasRoom(caller, stored.role())
                        ? new Result.Ok<>(stored)
                        : Result.<StoredDefinition>refused(
                                Kind.INVALID,
                                "The limit of %d stored definitions has been reached. Remove one first.",
                                LIMIT.max()))
                .map(stored -> {
                    if (keep) {
                        quarantine.discard(key);
                        store(stored);
                    }
                    return stored;
                });
    }

    /** Deletes a definition and returns its ID. Only an operator can delete one that is unreadable. */
    public Result<String> remove(Requester caller, String id) {
        var key = StateKey.STORED.of(id);
        Result<String> found = !caller.confined() && quarantine.contains(key)
                ? new Result.Ok<>(id)
                : get(caller, id).map(StoredDefinition::id);
        return found.map(same -> {
            byId.remove(id);
            quarantine.delete(key);
            return id;
        });
    }

    void restore(String id, JsonNode record) {
        byId.put(id, StoredForm.readStored(record.path("definition")).orElseThrow());
    }

    void store(StoredDefinition stored) {
        byId.put(stored.id(), stored);
        var record = EarlierGangs.mark(StoredJson.begin(StateCodec.VERSION));
        writer.put(StateKey.STORED.of(stored.id()), record.<JsonNode>set("definition", StoredForm.of(stored)));
    }

    private boolean hasRoom(Requester caller, Role role) {
        var own = byId.values().stream().map(StoredDefinition::role).filter(SharedLimit.tenant(caller, role));
        return LIMIT.admits(byId.size(), 1, own::count);
    }
}
