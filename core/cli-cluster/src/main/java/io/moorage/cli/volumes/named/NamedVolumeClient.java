package io.moorage.cli.volumes.named;

import io.moorage.api.VolumeMount;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.LossConfirmation;
import io.moorage.cli.command.Verb;
import io.moorage.protocol.Operation;
import io.moorage.protocol.api.NamedVolumeApi;
import io.moorage.protocol.api.NamedVolumeApi.NamedVolumeDetail;
import io.moorage.protocol.api.NamedVolumeApi.NamedVolumeRow;
import io.moorage.protocol.api.StoreApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The requests for one named volume. Without a role, the master uses the token's. */
public record NamedVolumeClient(MasterClient master, String name, Optional<String> role) {
    private static final int PAGE_SIZE = 500;

    /** Returns the volumes that match the list's parameters. */
    public static List<NamedVolumeRow> list(MasterClient master, Map<String, String> filter) {
        var request = ApiRequest.of(NamedVolumeApi.PAGE_NAMED_VOLUMES).query("limit", PAGE_SIZE);
        for (var parameter : filter.entrySet()) {
            request = request.query(parameter.getKey(), parameter.getValue());
        }
        var rows = new ArrayList<NamedVolumeRow>();
        while (true) {
            var answer = master.send(request.query("offset", rows.size()));
            var page = request.read(answer.orFail("Cannot list the named volumes.", "Run 'moor doctor'."));
            rows.addAll(page.items());
            if (page.items().size() < PAGE_SIZE) {
                return rows;
            }
        }
    }

    /** Returns the volume, which may be destroyed, or empty if there is none. */
    public Optional<NamedVolumeDetail> find() {
        return VolumeMount.isName(name)
                        && !master.send(request(NamedVolumeApi.GET_NAMED_VOLUME))
                                .notFound()
                ? Optional.of(read())
                : Optional.empty();
    }

    public NamedVolumeDetail read() {
        return send("read", request(NamedVolumeApi.GET_NAMED_VOLUME));
    }

    /** Sends an operation whose path is {@code /named-volumes/{name}/ACTION}. */
    public <Q, R> R change(Operation<Q, R> operation, Q body) {
        return send(action(operation), request(operation).with(body));
    }

    /** The same for an operation whose body names the data that it gives up. */
    <Q, R> R giveUp(Verb verb, Operation<Q, R> operation, Function<Optional<List<String>>, Q> body) {
        var answer = new LossConfirmation(verb, failure(action(operation)))
                .send(lose -> master.send(request(operation).with(body.apply(lose))));
        return read(action(operation), request(operation), answer);
    }

    /** Returns a client for another volume. */
    NamedVolumeClient at(String nameOrId, String otherRole) {
        return new NamedVolumeClient(master, nameOrId, Optional.of(otherRole));
    }

    private static String action(Operation<?, ?> operation) {
        return operation.path().substring(operation.path().lastIndexOf('/') + 1);
    }

    private String failure(String action) {
        return "Cannot %s volume '%s'.".formatted(action, name);
    }

    StoreApi.VolumeExport export() {
        return send("export", request(StoreApi.EXPORT_VOLUME).takingMinutes());
    }

    /** Returns a command for this volume, to print. */
    String command(String action) {
        return "moor volume %s %s%s"
                .formatted(
                        action,
                        name,
                        role.map(text -> " --role " + text.replace("*", "\\*")).orElse(""));
    }

    private <Q, R> ApiRequest<Q, R> request(Operation<Q, R> operation) {
        if (!VolumeMount.isName(name)) {
            throw FailedException.usage(
                    "Invalid volume name '%s'.".formatted(name),
                    "A name has %s.".formatted(VolumeMount.NAME_RULE),
                    "Run 'moor volume list' to see the volumes.");
        }
        var request = ApiRequest.of(operation, name);
        return role.map(text -> request.query("role", text)).orElse(request);
    }

    private <R> R send(String action, ApiRequest<?, R> request) {
        return read(action, request, master.send(request));
    }

    private <R> R read(String action, ApiRequest<?, R> request, Answer answer) {
        var failure = failure(action);
        if (answer.conflict()) {
            var cause = answer.reason().replaceFirst("^Cannot [a-z ]+ volume '[^']*': ", "");
            throw FailedException.refused(failure, cause, "Fix the error above and retry.");
        }
        return request.read(answer.orFail(failure, "Run 'moor volume list' to see the volumes."));
    }
}
