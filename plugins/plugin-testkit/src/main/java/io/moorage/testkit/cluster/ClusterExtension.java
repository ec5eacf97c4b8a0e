package io.moorage.testkit.cluster;

import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.settings.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.opentest4j.TestAbortedException;

/** What {@link SchedulerTest} and {@link Seeds} stand for. */
final class ClusterExtension
        implements ParameterResolver,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler,
                TestTemplateInvocationContextProvider {
    private static final ExtensionContext.Namespace OURS = ExtensionContext.Namespace.create(ClusterExtension.class);
    private static final String SEED = "moorage.seed";

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == SimulatedCluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getStore(OURS)
                .getOrComputeIfAbsent(SimulatedCluster.class, key -> cluster(context), SimulatedCluster.class);
    }

    private static SimulatedCluster cluster(ExtensionContext context) {
        var scheduler = AnnotationSupport.findAnnotation(
                        context.getRequiredTestClass(), SchedulerTest.class, context.getEnclosingTestClasses())
                .orElseThrow(() -> new ExtensionConfigurationException(
                        "No scheduler is configured. Add @SchedulerTest(YourFactory.class) to class %s."
                                .formatted(context.getRequiredTestClass().getSimpleName())));
        SchedulerFactory factory = ReflectionSupport.newInstance(scheduler.value());
        Settings.apply(List.of(factory), settings(context));
        var test = context.getRequiredTestClass();
        var others = AnnotationSupport.findAnnotation(test, WithKinds.class, context.getEnclosingTestClasses())
                .map(found -> ClassPathPlugins.serving(List.of(found.value()), test.getClassLoader()))
                .orElse(List.of());
        Long seed = context.getStore(OURS).get(SEED, Long.class);
        return SimulatedCluster.hosting(factory, others, seed == null ? Long.getLong(SEED, 1) : seed);
    }

    private static Map<String, String> settings(ExtensionContext context) {
        var pairs = AnnotationSupport.findAnnotation(context.getTestMethod(), WithSettings.class)
                .or(() -> AnnotationSupport.findAnnotation(
                        context.getRequiredTestClass(), WithSettings.class, context.getEnclosingTestClasses()))
                .map(found -> List.of(found.value()))
                .orElse(List.of());
        var settings = new HashMap<String, String>();
        for (var pair : pairs) {
            var parts = pair.split("=", 2);
            if (parts.length < 2) {
                throw new ExtensionConfigurationException("Setting '%s' must have the form KEY=VALUE.".formatted(pair));
            }
            settings.put(parts[0], parts[1]);
        }
        return settings;
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        handleTestExecutionException(context, thrown);
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        var cluster = context.getStore(OURS).get(SimulatedCluster.class, SimulatedCluster.class);
        if (cluster == null || thrown instanceof TestAbortedException) {
            throw thrown;
        }
        var again = "mvn test -Dtest=%s#%s -D%s=%d"
                .formatted(
                        context.getRequiredTestClass().getSimpleName(),
                        context.getRequiredTestMethod().getName(),
                        SEED,
                        cluster.seed());
        throw new AssertionError(cluster.story(thrown, again), thrown);
    }

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), Seeds.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        var seeds = AnnotationSupport.findAnnotation(context.getTestMethod(), Seeds.class)
                .orElseThrow();
        return Optional.ofNullable(Long.getLong(SEED))
                .map(LongStream::of)
                .orElseGet(() -> LongStream.rangeClosed(1, seeds.value()))
                .mapToObj(OneSeed::new);
    }

    private record OneSeed(long seed) implements TestTemplateInvocationContext {
        @Override
        public String getDisplayName(int invocationIndex) {
            return "seed " + seed;
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            BeforeEachCallback remember = context -> context.getStore(OURS).put(SEED, seed);
            return List.of(remember);
        }
    }
}
