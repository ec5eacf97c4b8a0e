package io.moorage.master.rules;

import io.moorage.api.Blob;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.engine.change.RuleFile;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.master.identity.LaunchPolicyReader;
import io.moorage.master.identity.RuleContent;
import io.moorage.master.identity.RuleKind;
import io.moorage.master.server.MasterContext;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Collects the files of one change of the rules. */
final class RuleChanges {
    static final int TEXT_BYTES_MAX = 512 << 10;
    static final String TOO_LARGE = "The file is larger than %d KiB.".formatted(TEXT_BYTES_MAX >> 10);

    private final Function<RuleContent, String> encoder;
    private final Map<String, RuleFile> files = new TreeMap<>();
    private Optional<LaunchPolicy> launchPolicy = Optional.empty();

    RuleChanges(Function<RuleContent, String> encoder) {
        this.encoder = encoder;
    }

    /** Blocks. Throws {@link IllegalArgumentException} if the content cannot be stored. */
    void add(RuleContent content, String source, String author, Instant writtenAt) {
        var encoded = Blob.utf8(encoder.apply(content));
        if (encoded.length() > TEXT_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "Cannot store '%s'. %s".formatted(content.kind().key(), TOO_LARGE));
        }
        files.put(content.kind().key(), new RuleFile(encoded, source, author, writtenAt));
        if (content.kind() == RuleKind.LAUNCH_POLICY) {
            launchPolicy = Optional.of(LaunchPolicyReader.read(content.text()));
        }
    }

    Optional<RuleFile> file(RuleKind kind) {
        return Optional.ofNullable(files.get(kind.key()));
    }

    List<String> kinds() {
        return List.copyOf(files.keySet());
    }

    Command command(Ticket ticket, Optional<Long> replaces) {
        return new Command.ChangeRules(ticket, files, launchPolicy, replaces);
    }

    /** Returns the source of a master's flag, such as {@code /etc/moor/acls.json on 10.0.0.1:5050}. */
    static String source(RuleContent flag, MasterContext master) {
        return "%s on %s"
                .formatted(
                        flag.file()
                                .map(Path::toString)
                                .orElse(
                                        flag.isDefault()
                                                ? "--protect-services"
                                                : flag.kind().flag()),
                        master.peers().self());
    }
}
