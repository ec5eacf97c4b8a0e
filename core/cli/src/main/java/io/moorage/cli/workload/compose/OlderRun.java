package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FetchUri;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workdir.LocalBundle;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.Rejections;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Runs a project in the older syntax: it uploads directories, checks the launch policy and orders the submissions. */
public final class OlderRun {
    private final AskingVerb verb;
    private final String file;
    private final Project project;
    private final boolean takeOver;
    private final Consumer<String> warnings;
    private final Updates updates;

    OlderRun(AskingVerb verb, String file, Project project, boolean takeOver, Consumer<String> warnings) {
        this.verb = verb;
        this.file = file;
        this.project = project;
        this.takeOver = takeOver;
        this.warnings = warnings;
        updates = new Updates(definition -> dryRun(definition, false), warnings);
    }

    /** Rejects a file that would take the volumes of another project, and records where this one comes from. */
    void claim(String origin) {
        if (!project.choosesDefaults()) {
            warnings.accept(
                    "This project has the behavior of Moorage 0.4. For that of Compose, add '%s' to the top of the file%s."
                            .formatted(
                                    StoredProject.OPT_IN,
                                    project.stored().supportsFormat() ? "" : " once the masters are upgraded"));
        }
        if (!takeOver) {
            new UnrecordedProject(project.stored(), project.services()).check(origin, project.namedByDirectory());
        }
        for (var service : project.services()) {
            if (!service.job()) {
                StoredProject.checkVolumes(service);
                if (!takeOver) {
                    StoredProject.checkSource(service, origin, project.namedByDirectory(), warnings);
                }
                service.correct("/labels/" + StoredProject.SOURCE_LABEL, origin);
            }
        }
    }

    /** Prints nothing but the definitions on standard output, and then has the master validate them. */
    public void preview(List<Definition> definitions) {
        complete(false);
        verb.say(Json.pretty(project.json()));
        if (!project.olderMounts().uploads().isEmpty()) {
            warnings.accept(
                    "A dry run uploads nothing, so the printed bundles exist only after the Compose file itself has run.");
        }
        if (stages(definitions).size() > 1) {
            warnings.accept(
                    "The printed definitions start together. Only the Compose file itself waits for its batch jobs.");
        }
        validate(definitions);
        verb.answer(project.json());
    }

    /** Returns the definitions in groups, each of which must be ready before the next is submitted. */
    public List<List<Definition>> prepare(List<Definition> definitions, boolean detach) {
        var stages = stages(definitions);
        if (detach && stages.size() > 1) {
            throw FailedException.usage(
                    "Cannot use '--detach' with '%s'.".formatted(file),
                    "This command has to wait for the services with 'service_completed_successfully'.",
                    "Retry without --detach.");
        }
        complete(true);
        validate(definitions);
        return stages;
    }

    /** Prints where the published ports are. */
    public void printAddresses() {
        for (var service : project.services()) {
            OlderNetworking.mappings(service).stream()
                    .filter(port -> port.path("servicePort").asInt() > 0)
                    .forEach(port -> verb.say("Port %d of %s is port %d of 'moor proxy'."
                            .formatted(
                                    port.path("containerPort").asInt(),
                                    service.id(),
                                    port.path("servicePort").asInt())));
        }
    }

    private List<List<Definition>> stages(List<Definition> definitions) {
        var stages = new TreeMap<Integer, List<Definition>>();
        var services = project.services();
        for (int i = 0; i < services.size(); i++) {
            stages.computeIfAbsent(project.stage(services.get(i)), stage -> new ArrayList<>())
                    .add(definitions.get(i));
        }
        return List.copyOf(stages.values());
    }

    private void complete(boolean upload) {
        attachBundles(upload);
        if (!takeOver) {
            project.services().forEach(updates::keepUnchanged);
        }
    }

    private void attachBundles(boolean upload) {
        for (var mount : project.olderMounts().uploads()) {
            var service = mount.service();
            var bundle = new LocalBundle(verb, verb.master(), mount.directory(), List.of());
            var unmounted = service.json().deepCopy();
            unmounted.withArray("/container/volumes").removeIf(volume -> volume.has("hostPath"));
            var accepted = dryRun(unmounted, service.job());
            if (accepted.ok() && dryRun(service.json(), service.job()).status() == HttpURLConnection.HTTP_FORBIDDEN) {
                startInSandbox(mount);
            }
            var role = stored(accepted)
                    .path("role")
                    .asText(service.json().path("role").asText(bundle.defaultRole()));
            var id = upload && accepted.ok() ? bundle.upload(role) : bundle.id(role);
            service.json()
                    .withArrayProperty("fetch")
                    .addObject()
                    .put("uri", FetchUri.ofBundle(id).value())
                    .put("destPath", mount.destPath());
        }
    }

    /** The launch policy counts a directory of the sandbox as a host path. A working directory can do without the mount. */
    private void startInSandbox(OlderMounts.Upload mount) {
        var service = mount.service();
        var target = mount.target().replaceFirst("/*$", "");
        var workdir = service.all("/container/docker/parameters").stream()
                .filter(parameter -> parameter.path("key").asText().equals("workdir")
                        && (parameter.path("value").asText() + "/").startsWith(target + "/"))
                .map(ObjectNode.class::cast)
                .findFirst()
                .orElseThrow(() -> FailedException.refused(
                        "Cannot mount '%s' from '%s', line %d."
                                .formatted(mount.directory(), file, mount.from().line()),
                        "The directory is too large for a definition or has binary files, and the launch policy forbids mounting an uploaded one ('host_paths').",
                        "Set 'working_dir: %s' and use relative paths, mount fewer text files, or put the directory in the image."
                                .formatted(target)));
        var moved = "/mnt/mesos/sandbox/" + mount.destPath();
        workdir.put("value", moved + workdir.path("value").asText().substring(target.length()));
        service.json()
                .withArray("/container/volumes")
                .removeIf(volume -> volume.path("hostPath").asText().equals(mount.destPath()));
        mount.from()
                .warn(
                        "is at %s instead of %s, because the launch policy forbids the mount; the container starts there, so use relative paths"
                                .formatted(moved, target));
    }

    private void validate(List<Definition> definitions) {
        for (int i = 0; i < definitions.size(); i++) {
            var definition = definitions.get(i);
            var answer = dryRun(definition.json(), definition.kind() == Definition.Kind.BATCH);
            var what = "Cannot run '%s' from '%s'.".formatted(definition.id(), file);
            if (answer.status() == HttpURLConnection.HTTP_FORBIDDEN) {
                answer.orFail(
                        what,
                        definition.json().has("user") && answer.reason().contains("'users'")
                                ? "Remove 'user' to run as the role's own user, or ask an operator to add it to 'users' in the launch policy."
                                : "Remove the setting from the service, or ask an operator to allow it (docs/operate/teams.md).");
            }
            Rejections.check(answer, definition, what, "Fix the file and retry. --dry-run prints the definitions.");
            var service = project.services().get(i);
            project.olderMounts()
                    .unsavedData(service)
                    .ifPresent(directory -> Updates.checkUnsavedData(service, directory, answer));
            updates.warnOfSameTag(service, answer);
            if (!definition.json().has("user")
                    && RoleUser.id(stored(answer).path("user").asText()).isPresent()) {
                warnings.accept(
                        "The launch policy runs the containers as the role's user, not as their images' users. If an image must start as root, "
                                + "use an unprivileged variant, or set 'user: root' and ask an operator to add root to 'users' in the policy.");
            }
        }
        project.stored().warnOfOthers(project.services(), warnings);
    }

    /** It is forced, because the submission reports a conflict with a deployment. */
    private Answer dryRun(JsonNode definition, boolean job) {
        return verb.master()
                .post(
                        job ? "/moorage/v1/batch?dryRun=true" : "/v2/dry-run?partialUpdate=false&force=true",
                        Optional.of(definition));
    }

    /** Returns the definition as the master would store it, with its role and user. */
    private static JsonNode stored(Answer dryRun) {
        return dryRun.json().path(dryRun.json().has("after") ? "after" : "definition");
    }
}
