package io.moorage.cli.workload.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.cli.client.Json;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.codec.text.UserJson;
import io.moorage.codec.text.UserText;
import io.moorage.workload.variables.PlainScalar;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/**
 * Builds JSON trees from YAML. It works on parser events because a YAML loader would guess the types of unquoted
 * values and lose their spelling and line. An alias is expanded by reading its anchor's events again.
 */
public final class YamlReader {
    /** Limits how many values aliases may add to a file. */
    private static final int EXPANSION_MAX = 1_000_000;

    /** Limits how many characters they may add. */
    private static final int EXPANDED_CHARS_MAX = 32 << 20;

    /** Each key and value is an event, and so are the start and the end of a list or mapping. */
    private static final int EVENTS_MAX = 4_000_000;

    /** The parser copies an unfinished value whenever it refills its buffer, so a small buffer takes quadratic time. */
    private static final int BUFFER_CHARS_MAX = 256 << 10;

    private static final String TOO_DEEP = "values are nested more than %d levels deep".formatted(UserJson.DEPTH_MAX);
    private static final String STANDARD_TAG = "tag:yaml.org,2002:";
    private static final Set<String> TAGS = Set.of("str", "int", "float", "bool", "null", "map", "seq");
    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

    private static final Pattern COMPOSE = Pattern.compile("(?m)^services:");

    private final List<Event> events = new ArrayList<>();
    /** Maps the position of each alias to that of its anchor. */
    private final Map<Integer, Integer> aliases = new HashMap<>();

    private final SourceMap source;
    private final boolean compose;
    private int position;

    /** The position of the last value with a tag of Compose. */
    private int tagged = -1;

    private int values;
    private long charsLeft;
    private int charsSinceEvent;

    private YamlReader(String text, SourceMap source) {
        this.source = source;
        compose = COMPOSE.matcher(text).find();
        charsLeft = (long) text.length() + EXPANDED_CHARS_MAX;
    }

    /** Returns the documents that are not empty. */
    public static List<JsonNode> parseAll(String text, SourceMap source) {
        var reader = new YamlReader(text, source);
        try {
            reader.scan(text);
        } catch (MarkedYamlEngineException malformed) {
            var at = malformed.getProblemMark();
            int line = at.map(Mark::getLine).orElse(0) + 1;
            reader.checkPasted(text, line);
            throw new InvalidTextException(
                    line,
                    at.map(Mark::getColumn).orElse(0) + 1,
                    "invalid YAML (%s); check the indentation, and quote values that contain ': ' or start with a symbol"
                            .formatted(malformed.getProblem()));
        } catch (YamlEngineException malformed) {
            long line = text.codePoints()
                    .takeWhile(StreamReader::isPrintable)
                    .filter(c -> c == '\n')
                    .count();
            throw new InvalidTextException((int) line + 1, "invalid YAML (%s)".formatted(malformed.getMessage()));
        }
        reader.checkPasted(text, Integer.MAX_VALUE);
        return reader.documents();
    }

    private void checkPasted(String text, int lastLine) {
        PastedText.find(text, events, lastLine).ifPresent(error -> {
            throw error;
        });
    }

    private void scan(String text) {
        var settings = LoadSettings.builder()
                .setCodePointLimit(UserText.BYTES_MAX)
                .setBufferSize(Math.clamp(text.length(), 1024, BUFFER_CHARS_MAX))
                .build();
        var anchors = new HashMap<Anchor, Integer>();
        int depth = 0;
        for (var event : new Parse(settings).parseReader(limitingValues(text))) {
            charsSinceEvent = 0;
            depth += event instanceof CollectionStartEvent ? 1 : event instanceof CollectionEndEvent ? -1 : 0;
            if (depth > UserJson.DEPTH_MAX + 1) {
                throw error(event, TOO_DEEP);
            }
            if (events.size() == EVENTS_MAX) {
                throw error(event, "the file has more than %d keys and values; split it".formatted(EVENTS_MAX));
            }
            if (event instanceof AliasEvent alias) {
                aliases.put(events.size(), anchors.getOrDefault(alias.getAlias(), -1));
            } else if (event instanceof NodeEvent node) {
                node.getAnchor().ifPresent(anchor -> anchors.put(anchor, events.size()));
            }
            events.add(event);
        }
    }

    /** Returns a reader that fails before the parser has collected all of an oversized value. */
    private Reader limitingValues(String text) {
        return new StringReader(text) {
            @Override
            public int read(char[] buffer, int offset, int length) throws IOException {
                if (charsSinceEvent > UserJson.VALUE_CHARS_MAX + BUFFER_CHARS_MAX) {
                    throw error(
                            events.getLast(),
                            "a value is longer than %d characters".formatted(UserJson.VALUE_CHARS_MAX));
                }
                charsSinceEvent += length;
                return super.read(buffer, offset, length);
            }
        };
    }

    private List<JsonNode> documents() {
        var documents = new ArrayList<JsonNode>();
        while (position < events.size()) {
            if (events.get(position) instanceof NodeEvent) {
                documents.add(value(0));
            } else {
                position++;
            }
        }
        documents.removeIf(JsonNode::isNull);
        return documents;
    }

    private JsonNode value(int depth) {
        var event = events.get(position++);
        if (depth > UserJson.DEPTH_MAX) {
            throw error(event, TOO_DEEP + ", or an alias refers to itself");
        }
        if (++values > events.size() + EXPANSION_MAX) {
            throw error(event, "aliases expand to more than %d values".formatted(EXPANSION_MAX));
        }
        charsLeft -= event instanceof ScalarEvent text ? text.getValue().length() : 0;
        if (charsLeft < 0) {
            throw error(event, "aliases expand to more than %d characters".formatted(EXPANDED_CHARS_MAX));
        }
        if (event instanceof CollectionStartEvent start) {
            start.getTag().filter(any -> tagged != position - 1).ifPresent(tag -> checkTag(start, tag));
            var collection = start instanceof MappingStartEvent ? mapping(depth + 1) : sequence(depth + 1);
            position++;
            return collection;
        }
        return event instanceof ScalarEvent scalar ? scalar(scalar) : alias(event, depth);
    }

    private JsonNode alias(Event event, int depth) {
        int resume = position;
        position = aliases.getOrDefault(resume - 1, -1);
        if (position < 0) {
            throw error(event, "the alias has no anchor; quote values that start with '*'");
        }
        var value = value(depth);
        position = resume;
        return value;
    }

    private JsonNode sequence(int depth) {
        var array = JsonNodeFactory.instance.arrayNode();
        while (events.get(position) instanceof NodeEvent) {
            array.add(value(depth));
        }
        return array;
    }

    private JsonNode mapping(int depth) {
        var object = JsonNodeFactory.instance.objectNode();
        var inherited = new ArrayList<JsonNode>();
        while (events.get(position) instanceof NodeEvent event) {
            var key = value(depth);
            var tag = mergeTag(events.get(position));
            tagged = tag.isPresent() ? position : -1;
            var value = value(depth);
            if (tag.isPresent()) {
                source.markReplacing(object, key.asText());
            }
            if (key.isContainerNode()) {
                throw error(event, "a key must be text; quote values that start with '{' or '['");
            }
            if (key instanceof PlainScalar && key.asText().equals("<<")) {
                var parents = value.isArray() ? Json.elements(value) : List.of(value);
                if (!parents.stream().allMatch(JsonNode::isObject)) {
                    throw error(event, "'<<' needs a mapping or a list of mappings");
                }
                inherited.addAll(parents);
            } else if (!tag.equals(Optional.of("!reset"))) {
                source.put(
                        object, event instanceof ScalarEvent name ? name.getValue() : key.asText(), value, line(event));
            }
        }
        for (var parent : inherited) {
            parent.forEachEntry((key, value) -> {
                if (!object.has(key) && !source.replacingKeys(object).contains(key)) {
                    source.put(object, key, value, source.line(parent, key));
                }
            });
        }
        return object;
    }

    /** Returns the tag with which a value of a Compose file replaces or removes that of another file. */
    private Optional<String> mergeTag(Event event) {
        var tag = event instanceof CollectionStartEvent start
                ? start.getTag()
                : event instanceof ScalarEvent scalar ? scalar.getTag() : Optional.<String>empty();
        return tag.filter(name -> compose && name.matches("!reset|!override"));
    }

    private JsonNode scalar(ScalarEvent scalar) {
        scalar.getTag().filter(any -> tagged != position - 1).ifPresent(tag -> checkTag(scalar, tag));
        if (scalar.getTag().map(tag -> tag.endsWith(":str")).orElse(!scalar.isPlain())) {
            return TextNode.valueOf(scalar.getValue());
        }
        return NULLS.contains(scalar.getValue()) ? NullNode.getInstance() : new PlainScalar(scalar.getValue());
    }

    private static void checkTag(Event event, String tag) {
        if (!TAGS.contains(tag.replace(STANDARD_TAG, ""))) {
            throw error(event, "the YAML tag is not supported; quote values that start with '!'");
        }
    }

    private static int line(Event event) {
        return event.getStartMark().map(Mark::getLine).orElse(0) + 1;
    }

    private static InvalidTextException error(Event event, String cause) {
        return new InvalidTextException(line(event), cause);
    }
}
