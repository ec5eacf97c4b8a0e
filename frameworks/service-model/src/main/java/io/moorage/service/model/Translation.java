package io.moorage.service.model;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A document in the syntax of apps that is assembled from a document in another syntax. It records the origin of each
 * part, so that errors name the fields that the user wrote. Positions in the translation are JSON pointers.
 */
final class Translation {
    private final ObjectNode json = JsonText.object();
    private final Cursor source;
    private final NavigableMap<String, String> origins = new TreeMap<>();

    Translation(Cursor source) {
        this.source = source;
    }

    ObjectNode json() {
        return json;
    }

    /** Returns the object at a pointer, creating it if necessary. */
    ObjectNode object(String pointer, Cursor origin) {
        origin(pointer, origin.path());
        return json.withObject(JsonPointer.compile(pointer));
    }

    /** Appends an object to a list and returns the object's pointer. */
    String append(String list, Cursor origin) {
        var pointer = list + "/" + json.withArray(list).size();
        object(pointer, origin);
        return pointer;
    }

    /** Copies fields, under their own names, into the object at a pointer. */
    void copy(Cursor from, String pointer, String... names) {
        Stream.of(names).forEach(name -> rename(from, name, pointer, name));
    }

    void rename(Cursor from, String name, String pointer, String newName) {
        origin(pointer + "/" + newName, from.path() + "/" + name);
        if (from.has(name)) {
            json.withObject(JsonPointer.compile(pointer))
                    .set(newName, from.get(name).deepCopy());
        }
    }

    void origin(String pointer, String path) {
        origins.put(pointer.replaceAll("/(\\d+)(?=/|$)", "($1)"), path);
    }

    /** Reads the translation as an app, and reports any errors in the source document. */
    Optional<AppDefinition> readApp(Optional<AppId> id) {
        var problems = new Problems(Dialect.MARATHON);
        var result = AppReader.readRewritten(json, id, problems);
        report(problems);
        return result.toOptional();
    }

    void report(Problems problems) {
        problems.all()
                .forEach(problem -> source.problems()
                        .add(new Problems.Problem(originOf(problem.path()), problem.message(), problem.wrongType())));
    }

    private String originOf(String path) {
        return origins.descendingMap().entrySet().stream()
                .filter(origin ->
                        (path + "/").startsWith(origin.getKey() + "/") || path.startsWith(origin.getKey() + "("))
                .findFirst()
                .map(origin ->
                        origin.getValue() + path.substring(origin.getKey().length()))
                .orElse(source.path() + path);
    }
}
