package io.moorage.workload.operator;

import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.workload.child.ChildMessage;
import io.moorage.workload.child.Owner;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.ChildRecord.Phase;
import io.moorage.workload.operator.OperatorOutput.DeclaredChild;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Makes the children of one workload what its operator has declared. All changed definitions pass a dry run before any is stored, so a
 * refusal changes nothing. The stored ones are then submitted in order, and the others removed in reverse order, one at a time.
 */
final class ChildUpdates {
    private static final Duration RETRY = Duration.ofMillis(500);
    private static final Duration RETRY_REFUSED = Duration.ofSeconds(15);

    /** A child that changes in every call, or that two owners fight over, is submitted about ten times, and then once a second. */
    private static final Duration CHANGE_EVERY = Duration.ofSeconds(1);

    private static final Duration CHANGE_CREDIT = CHANGE_EVERY.multipliedBy(9);

    private final String owner;
    private final Children children;
    private final ChildCalls calls;
    private final Runnable onChange;

    /** The dry runs of the declaration that is not stored yet. */
    private final Map<ChildRecord, Optional<ChildCalls.Reply>> checks = new HashMap<>();

    /** When each recently changed child may change again. */
    private final Map<String, Instant> nextChangeAt = new HashMap<>();

    private Optional<List<DeclaredChild>> declared = Optional.empty();
    private List<DeclaredChild> reviewed = List.of();
    private Optional<String> refusal = Optional.empty();
    private Optional<String> failure = Optional.empty();
    private Optional<Duration> delay = Optional.empty();
    private Instant checkAt = Instant.MAX;
    private Instant sendAt = Instant.MIN;
    private boolean sending;

    ChildUpdates(String owner, Children children, ChildCalls calls, Runnable onChange) {
        this.owner = owner;
        this.children = children;
        this.calls = calls;
        this.onChange = onChange;
    }

    void declare(List<DeclaredChild> wanted) {
        declared = Optional.of(wanted);
    }

    /** Forgets the verdicts on earlier requests, because the user or the definition has changed. */
    void reset() {
        checks.clear();
        nextChangeAt.clear();
        declared = Optional.empty();
        refusal = Optional.empty();
        failure = Optional.empty();
        sendAt = Instant.MIN;
    }

    /** Returns why the children do not become what the operator has declared. */
    Optional<String> refusal() {
        return refusal.or(() -> failure);
    }

    /** Returns whether a declaration waits for its dry runs. */
    boolean isChecking() {
        return declared.isPresent();
    }

    /** Takes the next steps, and returns when to call it again. */
    Instant advance(OwnerRecord record, Instant now) {
        if (record.paused()) {
            return Instant.MAX;
        }
        if (!now.isBefore(checkAt)) {
            checkAt = Instant.MAX;
            checks.values().removeIf(reply -> reply.filter(one -> !one.ok()).isPresent());
        }
        declared.ifPresent(wanted -> review(record, wanted, now));
        delay.ifPresent(time -> sendAt = now.plus(time));
        delay = Optional.empty();
        if (!sending && !now.isBefore(sendAt)) {
            sendNext(record);
        }
        return now.isBefore(sendAt) && sendAt.isBefore(checkAt) ? sendAt : checkAt;
    }

    private void review(OwnerRecord record, List<DeclaredChild> wanted, Instant now) {
        // A review after each of many dry runs would take quadratic time.
        if (wanted.equals(reviewed)
                && checks.values().stream().anyMatch(Optional::isEmpty)
                && checks.values().stream().flatMap(Optional::stream).allMatch(ChildCalls.Reply::ok)) {
            return;
        }
        reviewed = wanted;
        var problem = refusal(record, wanted);
        if (problem.isPresent()) {
            refusal = problem;
            checkAgainAt(now.plus(RETRY_REFUSED));
            return;
        }
        var changed = changed(wanted);
        nextChangeAt.values().removeIf(at -> at.plus(CHANGE_EVERY).isBefore(now.minus(CHANGE_CREDIT)));
        var heldUntil = changed.stream()
                .map(child -> nextChangeAt.getOrDefault(child.name(), now))
                .filter(now::isBefore)
                .findFirst();
        if (heldUntil.isPresent()) {
            checkAgainAt(heldUntil.get());
            return;
        }
        checks.keySet().retainAll(Set.copyOf(changed));
        changed.stream().filter(child -> !checks.containsKey(child)).forEach(child -> check(record, child));
        for (var child : changed) {
            var reply = checks.getOrDefault(child, Optional.empty());
            if (reply.isEmpty()) {
                return;
            }
            if (!reply.get().ok()) {
                boolean temporary = reply.get().temporary();
                refusal = temporary
                        ? refusal
                        : Optional.of(
                                OutputRules.refusal(child.name(), reply.get().message()));
                checkAgainAt(now.plus(temporary ? RETRY : RETRY_REFUSED));
                return;
            }
        }
        refusal = Optional.empty();
        store(wanted, changed);
        changed.forEach(child ->
                nextChangeAt.merge(child.name(), now.minus(CHANGE_CREDIT), (at, first) -> at.plus(CHANGE_EVERY)));
    }

    private void checkAgainAt(Instant at) {
        checkAt = at.isBefore(checkAt) ? at : checkAt;
    }

    /** Returns why the children are refused, as far as that is known without a dry run. */
    Optional<String> refusal(OwnerRecord record, List<DeclaredChild> wanted) {
        // Another workload of this kind may have stored the child, but not submitted it yet.
        return OutputRules.refusal(wanted, calls.owners(owner, record), record.role())
                .or(() -> wanted.stream()
                        .flatMap(child -> children.find(child.name()).stream()
                                .filter(other -> !other.owner().equals(owner)
                                        && !child.takeOver()
                                        && !(other.shared() && child.once().isPresent())))
                        .findFirst()
                        .map(other -> OutputRules.refusal(other.name(), describeOwner(other, record.role()))));
    }

    private String describeOwner(ChildRecord other, Role role) {
        return children.ownersRole(other).equals(role)
                ? "It belongs to %s. Remove it, or choose another ID."
                        .formatted(
                                Owner.describeSource(calls.owner(other.owner()).source()))
                : ChildMessage.OTHER_ROLE;
    }

    /** Returns the children that must be submitted. */
    List<ChildRecord> changed(List<DeclaredChild> wanted) {
        return wanted.stream().filter(this::needsSubmission).map(this::toRecord).toList();
    }

    private boolean needsSubmission(DeclaredChild wanted) {
        var stored = children.find(wanted.name()).filter(child -> child.owner().equals(owner) && child.declared());
        if (wanted.once().isPresent()) {
            return !stored.map(ChildRecord::token).equals(wanted.once().map(OperatorOutput.Once::token));
        }
        if (stored.isEmpty() || !ChildRecord.same(stored.get().definition(), wanted.definition())) {
            return true;
        }
        var seen = children.view(stored.get(), Set.of());
        return stored.get().phase() == Phase.SUBMITTED
                && children.isFresh(stored.get())
                && (!seen.exists() || (wanted.revert() && seen.modified()));
    }

    private ChildRecord toRecord(DeclaredChild child) {
        return children.claiming(new ChildRecord(
                owner,
                child.kind(),
                child.id(),
                0,
                child.definition(),
                child.takeOver(),
                Phase.SUBMITTING,
                "",
                child.once()));
    }

    private void check(OwnerRecord record, ChildRecord child) {
        checks.put(child, Optional.empty());
        calls.submit(record, child, true, reply -> {
            checks.replace(child, Optional.of(reply));
            onChange.run();
        });
    }

    private void store(List<DeclaredChild> wanted, List<ChildRecord> changed) {
        changed.forEach(children::put);
        var names = new HashSet<String>();
        for (var child : wanted) {
            children.put(children.find(child.name()).orElseThrow().at(names.size()));
            names.add(child.name());
        }
        var dropped = children.of(owner).stream()
                .filter(child -> child.declared() && !names.contains(child.name()))
                .toList();
        dropped.forEach(child -> children.put(child.in(Phase.REMOVING, "")));
        if (!changed.isEmpty() || !dropped.isEmpty()) {
            failure = Optional.empty();
            sendAt = Instant.MIN;
        }
        checks.clear();
        declared = Optional.empty();
    }

    private void sendNext(OwnerRecord record) {
        var all = children.of(owner);
        var next =
                all.stream().filter(child -> child.phase() == Phase.SUBMITTING).findFirst();
        if (next.isPresent()) {
            sending = true;
            calls.submit(record, next.get(), false, reply -> finish(next.get(), reply, reply.ok(), Phase.SUBMITTED));
            return;
        }
        for (var child : all.reversed()) {
            if (child.phase() == Phase.REMOVING) {
                remove(record, child);
                return;
            }
            if (child.phase() == Phase.SUBMITTED || !isGone(child)) {
                return;
            }
            children.remove(child);
            onChange.run();
        }
    }

    /** A kind may keep a finished workload in its list. The agent of an unreachable task may never return. */
    private boolean isGone(ChildRecord child) {
        var seen = children.view(child, Set.of());
        return children.isFresh(child)
                && seen.instances().stream().allMatch(instance -> instance.state() == TaskState.TASK_UNREACHABLE)
                && (!seen.exists() || seen.state() != Workload.State.STOPPING);
    }

    private void remove(OwnerRecord record, ChildRecord child) {
        sending = true;
        calls.send(
                child,
                record.submitter().toRequester(),
                ChildMessage.Type.REMOVE,
                Map.of("force", List.of("true")),
                JsonText.object(),
                reply -> finish(child, reply, reply.ok() || reply.status() == 404 || reply.unserved(), Phase.REMOVED));
    }

    private void finish(ChildRecord sent, ChildCalls.Reply reply, boolean done, Phase next) {
        sending = false;
        var stored = children.find(sent.name());
        stored.ifPresent(children::refresh);
        if (done) {
            failure = Optional.empty();
            stored.filter(child -> child.at(sent.order()).equals(sent))
                    .ifPresent(child -> children.put(child.in(
                            next,
                            child.once().isPresent()
                                    ? reply.body().path("revision").asText()
                                    : "")));
        } else if (reply.temporary()) {
            delay = Optional.of(RETRY);
        } else {
            delay = Optional.of(RETRY_REFUSED);
            failure = Optional.of(OutputRules.refusal(sent.name(), reply.message()));
        }
        onChange.run();
    }
}
