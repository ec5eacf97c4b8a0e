package io.moorage.api.template;

import io.moorage.api.Blob;
import io.moorage.api.Internal;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.template.FileTemplate.Part;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One rendering of a {@link FileTemplate}. */
@Internal
final class TemplateRenderer {
    private final Map<String, String> variables;
    private final Map<String, Blob> secrets;
    private final Function<String, Optional<ServiceAddresses>> services;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private List<ServiceAddresses.Address> addresses = List.of();
    private int index;
    private int steps;

    TemplateRenderer(
            Map<String, String> variables,
            Map<String, Blob> secrets,
            Function<String, Optional<ServiceAddresses>> services) {
        this.variables = variables;
        this.secrets = secrets;
        this.services = services;
    }

    Blob render(List<Part> parts) {
        write(parts);
        return Blob.of(out.toByteArray());
    }

    private void write(List<Part> parts) {
        for (var part : parts) {
            switch (part) {
                case FileTemplate.Text text -> write(text.value());
                case FileTemplate.Variable variable ->
                    write(Optional.ofNullable(variables.get(variable.name()))
                            .or(variable::fallback)
                            .orElseThrow(() -> missing(variable.line(), "variable", variable.name())));
                case FileTemplate.Secret secret ->
                    write(Optional.ofNullable(secrets.get(secret.alias()))
                            .orElseThrow(() -> missing(secret.line(), "secret", secret.alias()))
                            .toBytes());
                case FileTemplate.Range range -> write(range);
                case FileTemplate.Field field ->
                    write(
                            switch (field) {
                                case HOST -> addresses.get(index).host();
                                case PORT ->
                                    Integer.toString(addresses.get(index).port());
                                case INDEX -> Integer.toString(index);
                            });
            }
        }
    }

    private void write(FileTemplate.Range range) {
        addresses = services.apply(range.service())
                .map(service -> port(range, service.ports()).addresses())
                .orElse(List.of());
        if (addresses.isEmpty()) {
            write(range.otherwise());
        }
        for (index = 0; index < addresses.size(); index++) {
            step();
            write(index == 0 ? List.of() : range.between());
            write(range.body());
        }
    }

    private static ServiceAddresses.Port port(FileTemplate.Range range, List<ServiceAddresses.Port> ports) {
        if (range.port().isEmpty() && ports.size() == 1) {
            return ports.getFirst();
        }
        for (int i = 0; i < ports.size(); i++) {
            if (range.port().equals(Optional.of(ports.get(i).name()))
                    || range.port().equals(Optional.of(Integer.toString(i)))) {
                return ports.get(i);
            }
        }
        var names = IntStream.range(0, ports.size())
                .mapToObj(i -> ports.get(i).name().isEmpty()
                        ? Integer.toString(i)
                        : ports.get(i).name())
                .collect(Collectors.joining(", "));
        throw new IllegalArgumentException("line %d must name a TCP port of '%s', which has %.200s"
                .formatted(range.line(), range.service(), ports.isEmpty() ? "none" : names));
    }

    private void write(String text) {
        write(text.getBytes(StandardCharsets.UTF_8));
    }

    private void write(byte[] bytes) {
        step();
        if (out.size() + bytes.length > FileTemplate.RENDERED_BYTES_MAX) {
            throw new IllegalArgumentException("it would exceed %d bytes".formatted(FileTemplate.RENDERED_BYTES_MAX));
        }
        out.writeBytes(bytes);
    }

    /** Limits the work for empty values, which the size does not. */
    private void step() {
        if (++steps > FileTemplate.RENDERED_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "it would insert over %d values".formatted(FileTemplate.RENDERED_BYTES_MAX));
        }
    }

    private static IllegalArgumentException missing(int line, String kind, String name) {
        return new IllegalArgumentException(
                "line %d uses the %s '%.60s', which is not set".formatted(line, kind, name));
    }
}
