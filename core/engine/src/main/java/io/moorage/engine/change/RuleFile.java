package io.moorage.engine.change;

import io.moorage.api.Blob;
import java.time.Instant;

/**
 * One stored file of the cluster's rules.
 *
 * @param content the text, or the salted hashes of a credentials file
 * @param source where the content came from, for display
 * @param writtenAt when the operator made this change; a flag file that was edited later replaces it
 */
public record RuleFile(Blob content, String source, String author, Instant writtenAt) {}
