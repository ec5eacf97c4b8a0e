package io.moorage.master;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/** The modules of one master. Only the thread that starts the master creates them. */
final class Modules {
    private final List<MasterModule.Factory> factories;
    private final Set<Class<?>> begun = new HashSet<>();
    private final List<MasterModule> created = new CopyOnWriteArrayList<>();

    Modules(List<MasterModule.Factory> factories) {
        this.factories = List.copyOf(factories);
    }

    /** The order is that of the names, so that it does not depend on the order of the jars. */
    static Modules onClassPath() {
        return new Modules(ServiceLoader.load(MasterModule.Factory.class, Modules.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .sorted(Comparator.comparing(factory -> factory.type().getName()))
                .toList());
    }

    List<String> names() {
        return factories.stream().map(factory -> factory.type().getSimpleName()).toList();
    }

    MasterConfig configure(MasterConfig given, DataDirectory data) throws IOException {
        var config = given;
        for (var factory : factories) {
            config = factory.configure(config, data);
        }
        return config;
    }

    void createAll(Kernel kernel) {
        factories.forEach(factory -> get(factory.type(), kernel));
    }

    /** Creates the module if this is its first use. */
    <T extends MasterModule> T get(Class<T> type, Kernel kernel) {
        return created.stream()
                .filter(type::isInstance)
                .findFirst()
                .map(type::cast)
                .orElseGet(() -> type.cast(create(type, kernel)));
    }

    /** Returns the created modules, each after those that it uses. */
    List<MasterModule> all() {
        return created;
    }

    private MasterModule create(Class<?> type, Kernel kernel) {
        var factory = factories.stream()
                .filter(candidate -> candidate.type().equals(type))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "Cannot create the module '%s': no jar lists its factory as a service. Check the installation."
                                .formatted(type.getSimpleName())));
        if (!begun.add(type)) {
            throw new IllegalStateException(
                    "Cannot create the module '%s': it depends on itself.".formatted(type.getSimpleName()));
        }
        var module = factory.create(kernel);
        created.add(module);
        return module;
    }
}
