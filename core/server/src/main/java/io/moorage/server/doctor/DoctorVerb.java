package io.moorage.server.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.AgentRuntimes;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.CurrentMaster;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.MemberMetrics;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.HostVersion;
import io.moorage.cli.roles.PreemptionCheck;
import io.moorage.cli.text.Words;
import io.moorage.cli.usage.OversizedHint;
import io.moorage.engine.state.RestoreHold;
import io.moorage.protocol.api.ListApi;
import io.moorage.protocol.api.LoginApi;
import io.moorage.protocol.api.MeshApi;
import io.moorage.protocol.api.PluginApi;
import io.moorage.protocol.api.RulesApi;
import io.moorage.protocol.api.StoreApi;
import io.moorage.protocol.json.RecordReader;
import io.moorage.server.backup.RestoreVerb;
import io.moorage.server.plugins.LocalAgents;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;

@Command(
        name = "doctor",
        description = "Check the client, masters and agents for problems; exits with 0 if there are none.")
public final class DoctorVerb extends AskingVerb {
    private static final long CLOCK_DIFFERENCE_SECONDS_MAX = 60;
    private static final double BYTES_PER_MIB = 1 << 20;

    private record Finding(boolean good, boolean warning, String subject, String sentence) {}

    private final List<Finding> findings = new ArrayList<>();
    private final Set<String> clockWarnings = new LinkedHashSet<>();
    private List<JsonNode> agents = List.of();
    private boolean clockCompared;
    private ExitCode worst = ExitCode.OK;
    private Optional<DiskCheck> localDisk = Optional.empty();

    public DoctorVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        good("moor", "version %s on Java %s.".formatted(HostVersion.text(), Runtime.version()));
        data();
        try {
            examine(master());
        } catch (FailedException failed) {
            worst = failed.exitCode();
            bad("master", "%s %s %s".formatted(failed.what(), failed.why(), failed.remedy()));
        }
        reclaim();
        new BuildCheck(text -> good("build", text), text -> warning("build", text))
                .run(LocalAgents.find(Optional.empty(), invocation()).directories());
        var json = Json.object().put("ok", worst == ExitCode.OK);
        var list = json.putArray("findings");
        for (Finding finding : findings) {
            list.addObject()
                    .put("ok", finding.good())
                    .put("warning", finding.warning())
                    .put("subject", finding.subject())
                    .put("sentence", finding.sentence());
            say("%-4s %-8s %s"
                    .formatted(
                            finding.warning() ? "warn" : finding.good() ? "ok" : "BAD",
                            finding.subject(),
                            finding.sentence()));
        }
        answer(json);
        return worst;
    }

    private void examine(MasterClient master) {
        master.get("/health")
                .orFail("The master at %s is unhealthy.".formatted(master.address()), "Check the master's log.");
        good("master", "reachable at %s.".formatted(master.address().url()));
        Answer ready = master.get("/moorage/v1/ready");
        if (ready.ok()) {
            good("ready", "leader elected, registry recovered, plugins running.");
        } else {
            bad("ready", missing(ready));
        }
        var asked = master.address();
        var members = Json.elements(master.get("/moorage/v1/masters").json().path("masters"));
        if (!master.address().equals(asked)) {
            good(
                    "master",
                    "the remaining findings are from %s."
                            .formatted(master.address().url()));
        }
        masterDisks(master, members);
        if (RestoreVerb.isHeld(master)) {
            bad("restore", RestoreHold.MESSAGE);
        }
        new MastersCheck(text -> good("masters", text), text -> warning("masters", text), text -> bad("masters", text))
                .run(members);
        Answer cluster = master.get("/moorage/v1/state?partial=true&omitTasks=true");
        if (!cluster.unavailable()) {
            cluster.orFail("Cannot list the agents.", "Check the master's log.");
        }
        agents = cluster.json()
                .path("agents")
                .valueStream()
                .filter(agent -> !agent.path("standing").asText().equals("GONE"))
                .toList();
        agents();
        grid(master.get("/moorage/v1/grid").json());
        if (ready.ok()) {
            zooKeeper(master);
            master.get(ListApi.PAGE_PROBLEMS.url() + "?type=storage")
                    .json()
                    .path("items")
                    .forEach(problem -> bad("storage", problem.path("message").asText()));
            var rules = Optional.of(master.get("/moorage/v1/rules"))
                    .filter(Answer::ok)
                    .map(answer -> RecordReader.RESPONSE.read(answer.json(), RulesApi.Rules.class));
            rules.ifPresent(this::rules);
            var store = Optional.of(master.get(StoreApi.GET_STORE_STATUS.url()))
                    .filter(Answer::ok)
                    .map(answer -> RecordReader.RESPONSE.read(answer.json(), StoreApi.StoreStatus.class));
            store.flatMap(StoreApi.StoreStatus::copy)
                    .ifPresent(copy -> good(
                            "store",
                            "copied %s to '%s' on '%s'. Keep the recovery key outside the cluster; the copy needs it."
                                    .formatted(Words.relative(copy.at(), now()), copy.directory(), copy.host())));
            new ProtectionCheck(master, agents, store, this::warning).run(rules);
            List.of("backup", "disk", "ingress", "certificate", "clock").forEach(type -> problems(master, type));
            NodePoolCheck.warnings(master).forEach(warning -> warning("pool", warning));
            new VolumeCheck(text -> good("volume", text), text -> warning("volume", text), text -> bad("volume", text))
                    .run(master, now());
            Optional.of(master.get(MeshApi.GET_MESH.url()))
                    .filter(Answer::ok)
                    .map(answer -> RecordReader.RESPONSE.read(answer.json(), MeshApi.Mesh.class))
                    .ifPresent(new MeshCheck(
                            text -> good("mesh", text), text -> warning("mesh", text), text -> bad("mesh", text))::run);
            PreemptionCheck.warning(master).ifPresent(warning -> warning("sharing", warning));
            OversizedHint.ofCluster(master).ifPresent(hint -> good("usage", hint));
        }
        singleSignOn(master);
        JsonNode plugins = master.get("/moorage/v1/plugins").json();
        for (JsonNode plugin : Json.elements(plugins.isArray() ? plugins : plugins.path("plugins"))) {
            String state = plugin.path("state").asText("").toLowerCase(Locale.ROOT);
            String sentence = "'%s' is %s."
                    .formatted(
                            RecordReader.RESPONSE
                                    .read(plugin, PluginApi.Plugin.class)
                                    .name(),
                            state);
            if (List.of("running", "standby").contains(state)) {
                good("plugin", sentence);
                policyViolations(master, plugin.path("id").asText());
            } else {
                bad("plugin", sentence + " " + plugin.path("reason").asText(""));
            }
        }
        clockWarnings.forEach(warning -> warning("clock", warning));
        for (JsonNode plugin : plugins.path("agent_plugins")) {
            if (List.of("FAILED", "UNHEALTHY").contains(plugin.path("state").asText())) {
                bad(
                        "plugin",
                        "'%s' on %s: %s"
                                .formatted(
                                        RecordReader.RESPONSE
                                                .read(plugin, PluginApi.Plugin.class)
                                                .name(),
                                        plugin.path("hostname").asText(),
                                        plugin.path("reason").asText()));
            }
        }
    }

    /** The only problem of the masters whose subject is the whole cluster. */
    private void zooKeeper(MasterClient master) {
        for (var problem :
                master.get(ListApi.PAGE_PROBLEMS.url() + "?type=master").json().path("items")) {
            if (problem.at("/subject/type").asText().equals("cluster")) {
                bad("zk", problem.path("message").asText());
            }
        }
    }

    /** A master without single sign-on reports no issuer. */
    private void singleSignOn(MasterClient master) {
        var check = master.get(LoginApi.CHECK_LOGIN_PROVIDER.url()).json();
        if (check.has("problem")) {
            bad("sign-on", check.path("problem").asText() + " Existing tokens keep working.");
        } else if (check.has("issuer")) {
            good(
                    "sign-on",
                    "the identity provider '%s' responds."
                            .formatted(check.path("issuer").asText()));
        }
    }

    /** Only administrators can read the rules. */
    private void rules(RulesApi.Rules rules) {
        if (rules.version() > 0) {
            good("rules", "version %d; see 'moor rules'.".formatted(rules.version()));
        }
        rules.files().stream().flatMap(file -> file.warning().stream()).forEach(warning -> warning("rules", warning));
        FirewallCheck.unenforced(rules, agents).ifPresent(problem -> bad("firewall", problem));
        FirewallCheck.monitoring(
                        rules,
                        agents,
                        () -> master().get("/v2/discovery/prometheus?port=metrics")
                                .json())
                .ifPresent(warning -> warning("firewall", warning));
    }

    /** These are warnings, so that the exit code of an existing cluster stays the same. */
    private void problems(MasterClient master, String type) {
        for (var problem :
                master.get(ListApi.PAGE_PROBLEMS.url() + "?type=" + type).json().path("items")) {
            if (problem.path("type").asText().equals(type)) {
                warning(
                        type,
                        problem.path("title").asText() + ". "
                                + problem.path("message").asText());
            }
        }
    }

    /** Stored workloads keep running, so their violations do not change the exit code. */
    private void policyViolations(MasterClient master, String plugin) {
        var report = master.get("/moorage/v1/explain/work/" + MasterClient.query(plugin) + "/")
                .json();
        clock(report.path("clock"));
        report.path("limits").forEach(warning -> warning("limit", plugin + ": " + warning.asText()));
        report.path("violations")
                .forEachEntry(
                        (id, message) -> warning("policy", "%s '%s': %s".formatted(plugin, id, message.asText())));
    }

    private void clock(JsonNode clock) {
        clock.path("warnings").forEach(warning -> clockWarnings.add(warning.asText()));
        if (clock.has("nowMillis") && !clockCompared) {
            clockCompared = true;
            long ahead =
                    (clock.path("nowMillis").asLong() - invocation().clock().millis()) / 1000;
            if (Math.abs(ahead) >= CLOCK_DIFFERENCE_SECONDS_MAX) {
                clockWarnings.add("The leader's clock is %d s %s this host's. Synchronize both."
                        .formatted(Math.abs(ahead), ahead > 0 ? "ahead of" : "behind"));
            }
        }
    }

    private void grid(JsonNode grid) {
        switch (grid.path("phase").asText("")) {
            case "RUNNING" ->
                good(
                        "grid",
                        "%s of %s, %s behind (%d ms), %s."
                                .formatted(
                                        entries(grid.path("entries").asLong()),
                                        Words.mebibytes(grid.path("bytes").asLong() / BYTES_PER_MIB),
                                        Words.count(grid.path("lagTurns").asLong(), "turn"),
                                        grid.path("lagMillis").asLong(),
                                        Words.count(grid.path("members").asLong() - 1, "follower")));
            case "FAILED" ->
                bad("grid", grid.path("reason").asText() + " The master continues without the grid and will retry.");
            case "OFF" -> good("grid", "disabled; event streams resume from memory only.");
            default -> good("grid", "starting.");
        }
    }

    private static String entries(long count) {
        return count == 1 ? "1 entry" : count + " entries";
    }

    private void agents() {
        if (agents.isEmpty()) {
            bad("agents", "none registered, so no tasks can run. Start one with 'moor agent --master HOST:PORT'.");
            return;
        }
        var gone = agents.stream()
                .filter(agent ->
                        agent.has("connected") && !agent.path("connected").asBoolean())
                .map(agent -> agent.path("hostname").asText())
                .toList();
        if (!gone.isEmpty()) {
            bad(
                    "agents",
                    "%d of %d disconnected, such as '%s'. Check the host; if it will not return, run 'moor mark-gone'."
                            .formatted(gone.size(), agents.size(), gone.getFirst()));
        } else {
            good("agents", Words.count(agents.size(), "agent") + " connected.");
        }
        // Docker and root are optional, so these do not change the exit code.
        AgentRuntimes.warnings(agents).forEach(warning -> warning("runtimes", warning));
        HostnameCheck.warnings(agents).forEach(warning -> warning("hostname", warning));
        FirewallCheck.warning(agents).ifPresent(warning -> warning("firewall", warning));
    }

    /** Tasks run without reclaim too, so this does not change the exit code. */
    private void reclaim() {
        long enabled = ReclaimCheck.enabled(agents);
        if (enabled > 0) {
            good("reclaim", "enabled on %d of %s.".formatted(enabled, Words.count(agents.size(), "agent")));
        }
        ReclaimCheck.warnings(
                        agents, LocalAgents.find(Optional.empty(), invocation()).directories())
                .forEach(warning -> warning("reclaim", warning));
    }

    private static String missing(Answer ready) {
        List<String> missing = Json.elements(ready.json().path("missing")).stream()
                .map(JsonNode::asText)
                .toList();
        return missing.isEmpty() ? "not yet: " + ready.reason() : "not yet: " + String.join("; ", missing) + ".";
    }

    private void data() {
        localDisk = CurrentMaster.read(invocation()).flatMap(current -> DiskCheck.of(current.data()));
        localDisk.ifPresent(this::disk);
    }

    /** A caller who may not read metrics gets no finding, and a single master's disk is not reported twice. */
    private void masterDisks(MasterClient master, List<JsonNode> members) {
        if (members.size() <= 1) {
            DiskCheck.ofMetrics(
                            master.address().authority(), master.get("/metrics").text())
                    .filter(remote -> localDisk.filter(remote::sameSize).isEmpty())
                    .ifPresent(this::disk);
            return;
        }
        for (var member : members) {
            var address = member.path("address").asText();
            try {
                DiskCheck.ofMetrics(
                                address,
                                MemberMetrics.read(master, address, invocation())
                                        .text())
                        .ifPresent(this::disk);
            } catch (FailedException failed) {
                warning("disk", "not checked on the master %s. %s".formatted(address, failed.why()));
            }
        }
    }

    private void disk(DiskCheck check) {
        if (check.critical()) {
            bad("disk", check.sentence());
        } else {
            findings.add(new Finding(true, check.fewInodes(), "disk", check.sentence()));
        }
    }

    private void good(String subject, String sentence) {
        findings.add(new Finding(true, false, subject, sentence));
    }

    private void warning(String subject, String sentence) {
        findings.add(new Finding(true, true, subject, sentence));
    }

    private void bad(String subject, String sentence) {
        findings.add(new Finding(false, false, subject, sentence));
        worst = worst == ExitCode.OK ? ExitCode.REFUSED : worst;
    }
}
