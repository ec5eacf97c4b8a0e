package io.moorage.master.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Blob;
import io.moorage.engine.change.ClusterRules;
import io.moorage.engine.change.RuleFile;
import io.moorage.master.identity.RuleContent;
import io.moorage.master.identity.RuleKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlagFilesTest {
    /** Hashing a password is slow. */
    private static final String STORED = RuleContent.parse(RuleKind.CREDENTIALS, "ops stored", Optional.empty())
            .fingerprint();

    private static final Instant STORED_AT = Instant.parse("2026-01-02T00:00:00Z");
    private static final Instant BEFORE = STORED_AT.minusSeconds(60);
    private static final Instant AFTER = STORED_AT.plusSeconds(60);

    @TempDir
    Path directory;

    @Test
    void shouldNotReloadCredentialsThatWereEmptiedSinceTheStart() throws IOException {
        var file = Optional.of(Files.writeString(directory.resolve("c"), ""));
        var empty = RuleContent.parse(RuleKind.CREDENTIALS, "", file);

        assertThat(FlagFiles.reread(empty)).isEqualTo(empty);
        assertThatThrownBy(() -> FlagFiles.reread(RuleContent.parse(RuleKind.CREDENTIALS, "ops secret", file)))
                .hasMessageContaining("the file is empty");
    }

    @Test
    void shouldReplaceStoredRulesOnlyWithALaterEdit() throws IOException {
        assertThat(replacesAtStart("ops first", AFTER))
                .as("a new or restored master")
                .isFalse();
        assertThat(replacesAtStart("ops first # touched", AFTER))
                .as("the same content")
                .isFalse();
        assertThat(replacesAtStart("ops second", BEFORE))
                .as("an edit before the change")
                .isFalse();
        assertThat(replacesAtStart("ops third", AFTER))
                .as("an edit after the change")
                .isTrue();
        assertThat(replacesAtStart("ops third", AFTER))
                .as("a second restart before it leads")
                .isTrue();
        assertThat(replacesAtStart("ops stored", AFTER))
                .as("the stored content")
                .isFalse();
        assertThat(directory.resolve("record")).content().doesNotContain("stored");
    }

    @Test
    void shouldStoreAFirstPolicyOverTheDefaultButNotOverAnAppliedOne() {
        var policy = RuleContent.parse(RuleKind.LAUNCH_POLICY, "{}", Optional.empty());
        var flag = new FlagFiles.Flag(policy, Instant.EPOCH);

        assertThat(flag.isUnstored(ClusterRules.NONE)).isTrue();
        assertThat(flag.isUnstored(policyFrom(DefaultProtection.SOURCE))).isTrue();
        assertThat(flag.isUnstored(policyFrom("applied"))).isFalse();
        assertThat(new FlagFiles.Flag(RuleContent.OPEN_SERVICES, AFTER)
                        .isUnstored(policyFrom(DefaultProtection.SOURCE)))
                .isFalse();
    }

    private static ClusterRules policyFrom(String source) {
        var file = new RuleFile(Blob.utf8(RuleContent.PROTECT_SERVICES.text()), source, "ops", Instant.EPOCH);
        return new ClusterRules(1, Map.of(RuleKind.LAUNCH_POLICY.key(), file), Optional.empty());
    }

    @Test
    void shouldTreatANewFlagAsAnEditButNotOneThatReturns() throws IOException {
        FlagFiles.open(directory.resolve("record"), List.of(), Map.of(), Set.of(), AFTER);
        assertThat(replacesAtStart("ops first", AFTER)).isTrue();
        assertThat(replacesAtStart("ops second", BEFORE)).isFalse();

        FlagFiles.open(directory.resolve("record"), List.of(), Map.of(), Set.of(), AFTER);

        assertThat(replacesAtStart("ops second", AFTER)).isFalse();
    }

    @Test
    void shouldStartWithADamagedRecord() throws IOException {
        Files.writeString(directory.resolve("record"), "{");

        assertThat(replacesAtStart("ops first", AFTER)).isFalse();
    }

    private boolean replacesAtStart(String text, Instant modified) throws IOException {
        var file = Files.setLastModifiedTime(Files.writeString(directory.resolve("c"), text), FileTime.from(modified));
        var content = RuleContent.parse(RuleKind.CREDENTIALS, text, Optional.of(file));
        var stored = new ClusterRules(
                1,
                Map.of("credentials", new RuleFile(Blob.utf8(STORED), "applied", "ops", STORED_AT)),
                Optional.empty());
        return FlagFiles.open(directory.resolve("record"), List.of(content), Map.of(), Set.of(), AFTER.plusSeconds(60))
                .atStart()
                .getFirst()
                .replaces(stored);
    }
}
