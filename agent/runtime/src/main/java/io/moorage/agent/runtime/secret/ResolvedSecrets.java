package io.moorage.agent.runtime.secret;

import io.moorage.api.Blob;
import io.moorage.api.SecretReference;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The secret values of one container, by their use.
 *
 * @param inserted the secrets of each configuration file, by path and alias
 * @param followed the values of the secrets that the task follows; there are two if one was set while they were read
 */
record ResolvedSecrets(
        SortedMap<String, String> variables,
        SortedMap<String, Blob> files,
        Optional<Blob> pullConfig,
        Map<String, Map<String, Blob>> inserted,
        Map<SecretReference, Set<Blob>> followed) {
    static final int VARIABLE_BYTES_MAX = 256 * 1024;

    /** Assigns values that are in the order of {@link TaskInfo#secretReferences}. */
    static ResolvedSecrets of(ContainerConfig config, List<Blob> values) throws IOException {
        var task = config.task();
        var next = values.iterator();
        var variables = new TreeMap<String, String>();
        int bytes = 0;
        for (var name : task.secrets().keySet()) {
            var value = next.next();
            var text = value.toUtf8();
            if (text.indexOf('\0') >= 0 || !Blob.utf8(text).equals(value)) {
                throw new IOException(
                        "the secret of variable '%s' is not UTF-8 text without NUL. Use a file".formatted(name));
            }
            bytes += value.length();
            variables.put(name, text);
        }
        if (bytes > VARIABLE_BYTES_MAX) {
            throw new IOException("its secret variables exceed %d bytes. Use files".formatted(VARIABLE_BYTES_MAX));
        }
        var files = new TreeMap<String, Blob>();
        task.secretFiles().keySet().forEach(path -> files.put(path, next.next()));
        var pullConfig = task.pullSecret().map(reference -> next.next());
        var inserted = new HashMap<String, Map<String, Blob>>();
        task.configFiles().forEach((path, file) -> {
            var byAlias = new HashMap<String, Blob>();
            file.secrets().keySet().forEach(alias -> byAlias.put(alias, next.next()));
            inserted.put(path, byAlias);
        });
        var followed = new HashMap<SecretReference, Set<Blob>>();
        var again = values.iterator();
        task.secretReferences()
                .forEach(secret -> followed.computeIfAbsent(secret, unused -> new HashSet<>())
                        .add(again.next()));
        followed.keySet().retainAll(task.followedSecrets());
        return new ResolvedSecrets(variables, files, pullConfig, inserted, followed);
    }

    @Override
    public String toString() {
        return "ResolvedSecrets";
    }
}
