package io.moorage.cli.workload.definition;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.workload.variables.Variables;
import java.util.stream.IntStream;

/** Fills the {@link Variables} of a parsed file, and reports errors with their lines. */
public final class DefinitionVariables {
    private DefinitionVariables() {}

    /** Changes a document in place. The file's text is used only to find the line of an error. */
    public static void substitute(Variables variables, JsonNode document, SourceMap source, String text) {
        try {
            variables.substitute(document);
        } catch (Variables.InvalidReferenceException invalid) {
            int keyLine = invalid.key().isEmpty() ? 1 : source.line(invalid.object(), invalid.key());
            throw new InvalidTextException(
                    lineOf(invalid.reference(), text, keyLine), String.valueOf(invalid.getMessage()));
        }
    }

    /** Only keys have recorded lines, but a list or a block of text continues below its key. */
    private static int lineOf(String reference, String text, int keyLine) {
        var lines = text.lines().toList();
        return IntStream.rangeClosed(keyLine, lines.size())
                .filter(line -> lines.get(line - 1).replace("$" + reference, "").contains(reference))
                .findFirst()
                .orElse(keyLine);
    }
}
