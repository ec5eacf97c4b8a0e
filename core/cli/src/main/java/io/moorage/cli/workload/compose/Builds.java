package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Translates a service's {@code image} and {@code build} into the format {@code moorage: 1}. */
final class Builds {
    private static final List<String> UNSUPPORTED = List.of("additional_contexts", "dockerfile_inline", "ssh");

    private static final List<String> IGNORED = List.of(
            "cache_from cache_to entitlements extra_hosts isolation labels network no_cache platforms privileged provenance pull sbom shm_size tags ulimits"
                    .split(" ", -1));

    private Builds() {}

    /** A service without {@code build} uses that of another service with the same {@code image}, as it uses its tag in Compose. */
    static void translate(Setting root, Service service, Collection<Service> all) {
        var image = ContainerSettings.imageName(service);
        var build = Stream.concat(
                        Stream.of(service),
                        all.stream()
                                .filter(other -> image.isPresent()
                                        && ContainerSettings.imageName(other)
                                                .map(Builds::withoutLatest)
                                                .equals(image.map(Builds::withoutLatest))))
                .map(other -> other.get("build"))
                .filter(Setting::present)
                .findFirst();
        var context = build.flatMap(given -> context(given, image));
        if (context.isPresent()) {
            service.get("pull_policy").skip();
            write(root, build.orElseThrow(), context.get(), service.json().putObject("build"));
            service.trace("build", build.orElseThrow());
        } else {
            service.docker()
                    .put("name", image.orElseThrow(() -> service.setting().invalid("needs an 'image' or 'build'")));
            if (ContainerSettings.alwaysPulls(service)) {
                service.docker().put("pull", "always");
            }
        }
    }

    private static String withoutLatest(String image) {
        return image.replaceFirst(":latest$", "");
    }

    /** Returns nothing if the context is not here, but the image can be pulled. */
    private static Optional<Path> context(Setting build, Optional<String> image) {
        var given = build.orKey("context");
        var text = given.optional().orElse(".");
        var directory = Optional.of(text)
                .filter(any -> !text.matches("\\w+://.*|git@.*"))
                .map(given::localPath)
                .filter(Files::isDirectory);
        if (directory.isEmpty() && image.isEmpty()) {
            throw given.invalid(
                    "needs '%s' as a local directory; create or clone it, or add an 'image'".formatted(text));
        } else if (directory.isEmpty()) {
            build.skip();
            build.warn("is ignored, because '%s' is not a local directory; agents pull '%s'"
                    .formatted(text, image.orElseThrow()));
        }
        return directory;
    }

    private static void write(Setting root, Setting build, Path context, ObjectNode json) {
        json.put("context", root.origin().local().relative(context));
        Stream.of("dockerfile", "target")
                .forEach(key -> build.option(key)
                        .optional()
                        .filter(value -> !value.isEmpty())
                        .ifPresent(value -> json.put(key, value)));
        var args = build.option("args");
        args.pairs()
                .forEach((name, value) -> value.or(() -> args.variable(name))
                        .ifPresent(text -> json.withObjectProperty("args").put(name, text)));
        for (var use : build.option("secrets").list()) {
            var key = use.orKey("source").text();
            var declared = Mount.declared(root, use, "secrets", key);
            var name = Mount.givenName(declared).orElse(key);
            if (!Mount.isExternal(declared)) {
                throw use.invalid("needs a stored secret; run 'moor secret set %s' and declare it 'external: true'"
                        .formatted(name));
            }
            json.withObjectProperty("secrets")
                    .put(use.option("target").optional().orElse(key), name);
        }
        UNSUPPORTED.stream().map(build::option).filter(Setting::present).forEach(setting -> {
            throw setting.invalid(
                    "is not supported; put the Dockerfile and all its inputs into the context, and pass credentials in 'secrets'");
        });
        IGNORED.stream().map(build::option).filter(Setting::present).forEach(setting -> {
            setting.skip();
            setting.warn("is ignored; the cluster builds the image with its own settings and cache");
        });
    }
}
