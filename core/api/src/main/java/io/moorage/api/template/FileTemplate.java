package io.moorage.api.template;

import io.moorage.api.Blob;
import io.moorage.api.ConfigFile;
import io.moorage.api.Internal;
import io.moorage.api.discovery.ServiceAddresses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The parsed text of a {@link ConfigFile}. Rendering inserts values as they are, and never evaluates them. */
@Internal
public record FileTemplate(List<Part> parts) {
    public static final int RENDERED_BYTES_MAX = 1 << 20;

    /** A piece of a template. */
    public sealed interface Part {}

    /** Literal text. */
    public record Text(String value) implements Part {}

    /** An environment variable of the task, with the text to use if it is not set. */
    public record Variable(int line, String name, Optional<String> fallback) implements Part {}

    /** A secret, by its alias in the definition. */
    public record Secret(int line, String alias) implements Part {}

    /**
     * A loop over the addresses of a service. Loops are not nested.
     *
     * @param port a name or an index; empty for the service's only port
     * @param otherwise the content if there is no address
     */
    public record Range(
            int line, String service, Optional<String> port, List<Part> body, List<Part> between, List<Part> otherwise)
            implements Part {
        public Range {
            body = List.copyOf(body);
            between = List.copyOf(between);
            otherwise = List.copyOf(otherwise);
        }
    }

    /** A property of the current address, in the body of a {@link Range}. */
    public enum Field implements Part {
        HOST,
        PORT,
        INDEX
    }

    public FileTemplate {
        parts = List.copyOf(parts);
    }

    /** Parses a template, or throws {@link IllegalArgumentException} with a message that names the line. */
    public static FileTemplate parse(String text) {
        return new FileTemplate(new TemplateParser(text).parse());
    }

    /** Parses a file, whose text may be literal. */
    public static FileTemplate of(ConfigFile file) {
        return file.template() ? parse(file.text()) : new FileTemplate(List.of(new Text(file.text())));
    }

    /** Returns the file for a template without secrets, or throws like {@link #parse}. */
    public static ConfigFile file(String text, Optional<ConfigFile.OnChange> onChange) {
        return new ConfigFile(text, true, new TreeMap<>(), parse(text).services(), onChange);
    }

    public List<Variable> variables() {
        return all(Variable.class).toList();
    }

    public List<Secret> secrets() {
        return all(Secret.class).toList();
    }

    public List<Range> ranges() {
        return all(Range.class).toList();
    }

    /** Returns the sorted names of the services whose addresses the template inserts. */
    public List<String> services() {
        return all(Range.class).map(Range::service).distinct().sorted().toList();
    }

    private <T extends Part> Stream<T> all(Class<T> type) {
        return parts.stream()
                .flatMap(part -> part instanceof Range range
                        ? Stream.of(List.of(part), range.body(), range.between(), range.otherwise())
                                .flatMap(List::stream)
                        : Stream.of(part))
                .filter(type::isInstance)
                .map(type::cast);
    }

    /**
     * Returns the content, or throws {@link IllegalArgumentException} if a value is missing or the result is too large.
     *
     * @param services finds a service by name; one that is not found has no addresses
     */
    public Blob render(
            Map<String, String> variables,
            Map<String, Blob> secrets,
            Function<String, Optional<ServiceAddresses>> services) {
        return new TemplateRenderer(variables, secrets, services).render(parts);
    }
}
