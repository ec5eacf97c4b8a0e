package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** An image in the engine's list. {@code bytes} includes the layers that it shares with others. */
record LocalImage(String id, String parentId, List<String> tags, List<String> digests, long bytes) {
    static LocalImage of(JsonNode json) {
        return new LocalImage(
                json.path("Id").asText(),
                json.path("ParentId").asText(),
                names(json.path("RepoTags")),
                names(json.path("RepoDigests")),
                json.path("Size").asLong());
    }

    private static List<String> names(JsonNode list) {
        return list.valueStream()
                .map(JsonNode::asText)
                .filter(name -> !name.startsWith("<none>"))
                .map(LocalImage::normalize)
                .toList();
    }

    /** Returns a name as Docker lists it. */
    static String normalize(String name) {
        var brief = ImagePull.withTag(name)
                .replaceFirst("^(index\\.)?docker\\.io/", "")
                .replaceFirst("^library/(?=[^/]*$)", "");
        return brief.contains("@") ? repository(brief) + brief.substring(brief.indexOf('@')) : brief;
    }

    static String repository(String name) {
        return name.replaceFirst("@.*", "").replaceFirst(":[^/]*$", "");
    }

    /** Returns whether a task that specifies the name, digest or ID would get this image. */
    boolean isNamed(String name) {
        var normal = normalize(name);
        return tags.contains(normal)
                || digests.contains(normal)
                || id.equals(name)
                || (name.length() >= 12 && id.startsWith("sha256:" + name));
    }

    /** Returns whether the text is this image's ID or an abbreviation of it, and not one of its tags. */
    boolean hasIdPrefix(String text) {
        return !tags.contains(normalize(text)) && (id.startsWith(text) || id.startsWith("sha256:" + text));
    }

    /** Returns whether pulls of these names explain all of the image's tags and digests. */
    boolean hasOnly(Set<String> names) {
        return names.containsAll(tags) && digests.stream().allMatch(digest -> inRepositoryOf(digest, names));
    }

    int nameCount() {
        return tags.size() + digests.size();
    }

    /** Returns the names that keep the image. The last tag of a repository takes that repository's digests with it. */
    List<String> references() {
        return Stream.concat(tags.stream(), digests.stream().filter(digest -> !inRepositoryOf(digest, tags)))
                .toList();
    }

    private static boolean inRepositoryOf(String digest, Collection<String> names) {
        return names.stream().map(LocalImage::repository).anyMatch(repository(digest)::equals);
    }
}
