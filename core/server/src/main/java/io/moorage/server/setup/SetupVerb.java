package io.moorage.server.setup;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.Credential;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterSearch;
import io.moorage.cli.command.Verb;
import io.moorage.master.tokens.TokenIssuer;
import io.moorage.protocol.api.RulesApi;
import io.moorage.protocol.api.TokenApi;
import io.moorage.server.setup.host.Installation;
import io.moorage.server.setup.host.ServiceUsers;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "setup",
        description =
                "Make this host a master, an agent or an ingress, as systemd services with TLS, a firewall and backups.",
        footer = {
            "",
            "moor setup --store s3://BUCKET/PREFIX    start a cluster with all three",
            "moor setup --invite master,master,agent  print the lines for other hosts",
            "moor setup agent --join TOKEN            join a cluster",
            "moor setup                               apply edits in /etc/moor, or upgrade to this archive",
            "",
            "Repeating the command keeps all settings and data, and restarts only the services that changed.",
            "To keep keys out of the process list, write the arguments into a file and pass @FILE."
        })
public final class SetupVerb extends Verb {
    @Mixin
    private SetupOptions options = new SetupOptions();

    public SetupVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        try {
            checkHost();
            var plan = HostPlan.of(options, invocation());
            var report = new SetupReport(plan, options.layout(), this);
            if (options.dryRun) {
                report.printPlan();
            } else {
                new PlanApplier(plan, options.layout(), this).apply();
                report.printResult(
                        options.invited,
                        plan.master()
                                .filter(MasterSetup::isReady)
                                .map(this::signIn)
                                .orElse(false));
                if (plan.master().isPresent()) {
                    Files.deleteIfExists(plan.master().get().unfinishedMarker);
                }
            }
            return ExitCode.OK;
        } catch (IOException e) {
            throw failure(
                    e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()),
                    "Fix the error above and repeat this command.");
        }
    }

    private void checkHost() throws IOException {
        if (options.dryRun || !options.layout().isSystem()) {
            return;
        }
        if (!Installation.ofThisProcess().isRelease()) {
            throw failure(
                    "Services cannot run from a source checkout.",
                    "Use the archive or the package that './moor dist' builds, or try it with --root DIR.");
        }
        if (!ServiceUsers.isRoot()) {
            throw failure(
                    "Creating users and services needs root.",
                    "Repeat the command with sudo, or see what it would do with --dry-run.");
        }
    }

    /** Saves a token for the operator, unless the saved one is still an administrator's. */
    private boolean signIn(MasterSetup master) {
        var saved = MasterSearch.find(Optional.of(master.cluster().urls()), invocation());
        if (saved.send(ApiRequest.of(RulesApi.GET_RULES)).ok()) {
            return true;
        }
        var request = ApiRequest.of(TokenApi.CREATE_TOKEN)
                .with(new TokenApi.TokenRequest(
                        "admin",
                        TokenIssuer.LIFE_MAX.toSeconds(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(true)));
        var owner = master.asOwner();
        var response = owner.send(request);
        if (response.ok()) {
            Credential.save(owner, request.read(response).token(), invocation());
        }
        return response.ok();
    }

    private static FailedException failure(String cause, String remedy) {
        return FailedException.refused("Cannot set up this host.", cause, remedy);
    }
}
