package io.moorage.cli.workdir;

import io.moorage.api.bundle.StoredImage;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Table;
import io.moorage.protocol.api.BundleApi;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "bundles",
        description =
                "List the stored images and the directories that were uploaded for 'workdir', and the use of their quota.",
        footer = {"", "A bundle that is not in use is deleted after a day, or sooner if its tenant needs the room."})
public final class BundlesVerb extends AskingVerb {
    @Option(names = "--remove", paramLabel = "ID", description = "delete a bundle that is not in use")
    private Optional<String> removed = Optional.empty();

    @Option(names = "--force", description = "with --remove: also if it is in use; new tasks that need it then fail")
    private boolean force;

    public BundlesVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (removed.isPresent()) {
            call(
                    ApiRequest.of(
                                    BundleApi.REMOVE_BUNDLE,
                                    StoredImage.parse(removed.get())
                                            .map(StoredImage::bundleId)
                                            .orElse(removed.get()))
                            .query("force", Boolean.toString(force))
                            .takingMinutes(),
                    "Cannot remove bundle '%s'.".formatted(removed.get()),
                    "List the bundles with 'moor bundles'. If no workload will be started or rolled back with it, pass --force.");
            say("Removed %s.".formatted(removed.get()));
            return ExitCode.OK;
        }
        var list = call(
                ApiRequest.of(BundleApi.LIST_BUNDLES).takingMinutes(),
                "Cannot list the bundles.",
                "Run 'moor doctor' to diagnose the problem.");
        var table = new Table("BUNDLE", "ROLE", "SIZE", "IN USE");
        list.bundles()
                .forEach(bundle -> table.row(
                        bundle.image().orElse(bundle.id()),
                        bundle.role(),
                        LocalBundle.size(bundle.bytes()),
                        bundle.inUse() ? "yes" : "no"));
        say(table.isEmpty() ? "No bundles. Upload one with 'moor batch run --workdir . -- COMMAND'.\n" : table);
        list.roles()
                .forEach(role -> say("Role %s uses %s; the quota is %s."
                        .formatted(role.role(), LocalBundle.size(role.bytes()), LocalBundle.size(list.quotaBytes()))));
        return ExitCode.OK;
    }
}
