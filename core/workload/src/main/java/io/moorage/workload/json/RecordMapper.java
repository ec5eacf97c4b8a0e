package io.moorage.workload.json;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedConstructor;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.LRUMap;
import com.fasterxml.jackson.databind.util.LookupCache;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.moorage.api.Id;
import io.moorage.api.Internal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts records to JSON and back. Unknown fields are ignored, and missing optionals and collections are empty. Each
 * user has its own mapper and type cache, because shared ones would keep a stopped plugin's classes loaded.
 */
@Internal
public final class RecordMapper {
    private @Nullable JsonMapper mapper;

    public JsonNode write(Object value) {
        return mapper().valueToTree(value);
    }

    public <T> T read(JsonNode fields, Class<T> type) {
        return mapper().convertValue(fields, type);
    }

    /** Builds the mapper on first use, so that empty tables add nothing to a scheduler's start. */
    private JsonMapper mapper() {
        if (mapper == null) {
            mapper = builder().build();
        }
        return mapper;
    }

    /** Returns the settings of this mapper, for a format that differs in some of them. */
    public static JsonMapper.Builder builder() {
        LookupCache<Object, JavaType> types = new LRUMap<>(16, TypeFactory.DEFAULT_MAX_CACHE_SIZE);
        var builder = JsonMapper.builder()
                .typeFactory(TypeFactory.defaultInstance().withCache(types))
                .annotationIntrospector(new IdsAsStrings())
                .addModules(new Jdk8Module(), new JavaTimeModule())
                .enable(MapperFeature.REQUIRE_SETTERS_FOR_GETTERS)
                .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .disable(
                        SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
                        SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
        for (var type : List.of(List.class, Set.class, Map.class, SortedMap.class)) {
            builder.withConfigOverride(
                    type, override -> override.setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)));
        }
        return builder;
    }

    private static final class IdsAsStrings extends JacksonAnnotationIntrospector {
        private static final long serialVersionUID = 1;

        @Override
        public Boolean hasAsValue(Annotated element) {
            if (element instanceof AnnotatedMethod method
                    && inId(method)
                    && method.getName().equals("value")) {
                return true;
            }
            return super.hasAsValue(element);
        }

        @Override
        public JsonCreator.Mode findCreatorAnnotation(MapperConfig<?> config, Annotated element) {
            if (element instanceof AnnotatedConstructor constructor
                    && inId(constructor)
                    && constructor.getParameterCount() == 1) {
                return JsonCreator.Mode.DELEGATING;
            }
            return super.findCreatorAnnotation(config, element);
        }

        private static boolean inId(AnnotatedMember member) {
            return Id.class.isAssignableFrom(member.getDeclaringClass());
        }
    }
}
