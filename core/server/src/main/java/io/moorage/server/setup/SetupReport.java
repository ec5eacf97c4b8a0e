package io.moorage.server.setup;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.server.options.ConfigText;
import io.moorage.server.setup.host.BuilderPackages;
import io.moorage.server.setup.host.HostCommands;
import io.moorage.server.setup.host.HostFile;
import io.moorage.server.setup.host.HostLayout;
import io.moorage.server.setup.host.HostService;
import io.moorage.server.setup.host.ServiceUsers;
import io.moorage.trust.RecoveryKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Prints a plan, or what the operator should do after it was applied. */
record SetupReport(HostPlan plan, HostLayout layout, Verb console) {
    private static final Pattern SECRET_SETTING =
            Pattern.compile("alert-webhook|zk|plugin\\..*(?i:secret|password|token).*");

    void printPlan() throws IOException {
        var json = Json.object().put("dryRun", true);
        var files = json.putArray("files");
        if (layout.isSystem()
                && plan.installation().isRelease()
                && !plan.installation().isPackage()) {
            printFile(
                    files,
                    plan.installation().target(),
                    Files.exists(plan.installation().target()),
                    "(a copy of this release)");
            printFile(files, plan.installation().launcher(), false, "(a link to its launcher)");
        }
        for (var setup : plan.services()) {
            for (var file : setup.files()) {
                printFile(files, file.path(), file.isCurrent(), printable(file));
            }
            setup.filesOfJoining()
                    .forEach(path -> printFile(files, path, Files.exists(path), "(follows from the cluster's keys)"));
        }
        if (plan.master().isPresent()) {
            printFile(
                    files,
                    console.invocation().moorHome(),
                    false,
                    "(your address, CA certificate and token for this cluster)");
        }
        for (var setup : plan.services()) {
            if (layout.isSystem() && !ServiceUsers.exists(setup.service.user())) {
                console.say("Would create the user '%s'.".formatted(setup.service.user()));
            }
            if (plan.systemd()) {
                console.say("Would enable and start %s, or restart it if its files changed."
                        .formatted(setup.service.unit()));
            }
        }
        var packages = BuilderPackages.of(console.invocation().environment()).missing();
        if (layout.isSystem() && plan.hasAgent() && !packages.isEmpty()) {
            console.say("Would install %s, to build images.".formatted(String.join(", ", packages)));
        }
        console.say("Nothing was changed.");
        finish(json);
    }

    private void printFile(ArrayNode files, Path path, boolean current, String content) {
        var state = current ? "unchanged" : Files.exists(path) ? "changed" : "new";
        files.addObject().put("path", path.toString()).put("state", state).put("content", content);
        console.say("%s (%s)%n%s".formatted(path, state, content.indent(4)));
    }

    private static String printable(HostFile file) {
        return switch (file.access()) {
            case SECRET -> "(secret)";
            case PUBLIC ->
                file.path().toString().endsWith(".zip")
                        ? "(a shipped plugin)"
                        : file.content().toUtf8();
            case SERVICE -> {
                var config = new ConfigText(file.content().toUtf8());
                config.values().keySet().stream()
                        .filter(SECRET_SETTING.asMatchPredicate())
                        .forEach(key -> config.set(key, "(secret)"));
                yield config.text();
            }
        };
    }

    void printResult(List<HostService> invited, boolean signedIn) {
        var json = Json.object().put("systemd", plan.systemd());
        if (!plan.systemd()) {
            console.say("\nNothing was started, because %s. Run each line as a service that restarts when it fails:"
                    .formatted(layout.isSystem() ? "this host does not run systemd" : "of --root"));
        }
        var services = json.putArray("services");
        for (var setup : plan.services()) {
            var line = commandLine(setup);
            var entry = services.addObject()
                    .put("name", setup.service.name())
                    .put("command", line)
                    .put("home", layout.home(setup.service).toString());
            setup.arguments().forEach(entry.putArray("arguments")::add);
            if (!plan.systemd()) {
                console.say("  " + line);
            }
        }
        if (plan.services().getFirst() instanceof MasterSetup master) {
            printInvitations(master, invited, json);
            printCluster(master, signedIn, json);
        }
        finish(json);
    }

    private String commandLine(ServiceSetup setup) {
        var launcher = layout.isSystem() ? plan.installation().launcher().toString() : "moor";
        var words = new ArrayList<String>();
        setup.user()
                .filter(user -> !user.equals("root"))
                .ifPresent(user ->
                        words.addAll(List.of("setpriv", "--reuid=" + user, "--regid=" + user, "--clear-groups")));
        if (layout.isSystem() && setup instanceof IngressSetup) {
            words.addAll(List.of("--inh-caps=+net_bind_service", "--ambient-caps=+net_bind_service"));
        }
        words.addAll(List.of("env", "HOME=" + layout.home(setup.service), launcher));
        words.addAll(setup.arguments());
        var join = HostCommands.shellLine(
                layout.isSystem()
                        ? List.of(launcher, "setup", "ingress")
                        : List.of(
                                launcher,
                                "setup",
                                "ingress",
                                "--root",
                                layout.root().toString()));
        return (setup instanceof IngressSetup ingress && !ingress.hasJoined() ? join + " && " : "")
                + HostCommands.shellLine(words);
    }

    private void printInvitations(MasterSetup master, List<HostService> invited, ObjectNode json) {
        if (invited.isEmpty()) {
            return;
        }
        console.say("\nTo add a host within an hour, run one of these lines on it as root. Keep them private.");
        var lines = json.putObject("join");
        for (var service : invited) {
            var line = master.joinCommand(service);
            lines.withArray(service.name()).add(line);
            console.say("  " + line);
        }
    }

    private void printCluster(MasterSetup master, boolean signedIn, ObjectNode json) {
        var url = master.cluster().masters().getFirst().url();
        json.put("url", url);
        if (master.createsCluster) {
            var key = RecoveryKey.of(master.secret).text();
            json.put("recoveryKey", key);
            console.say(
                    "\nKeep this recovery key outside the cluster. Without it, no backup can be restored. Only 'moor cluster recovery-key' prints it again.\n  "
                            + key);
        }
        if (!master.createsCluster && master.wasSetUp() && !master.previousConfig.equals(master.config.text())) {
            console.say("\nIf the cluster has other masters, make the same change on each, one at a time.");
        }
        console.say("\nThe console is at %s. Next steps:".formatted(url));
        if (!signedIn) {
            console.say("  moor token create admin --admin --ttl 90d --save    sign in, once the master runs");
        }
        console.say("  moor setup --invite agent                   add hosts; or master, or ingress");
        console.say("  moor team add NAME                          give a team access");
        console.say("  moor doctor                                 see which protections are missing");
    }

    private void finish(ObjectNode json) {
        var warnings = json.putArray("warnings");
        plan.services().stream().flatMap(setup -> setup.warnings.stream()).forEach(warning -> {
            warnings.add(warning);
            if (!console.json()) {
                console.warn(warning);
            }
        });
        console.answer(json);
    }
}
