package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.Terminal;
import io.moorage.cli.client.Json;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Map;

/** A user of a real cluster, over HTTP and the CLI. Request bodies use single quotes in place of double quotes. */
record TokenHolder(LocalCluster up, String token) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    static TokenHolder create(LocalCluster up, String arguments) {
        var created = Terminal.at(up).run(InstantSource.system(), ("token create " + arguments).split(" ", -1));
        assertThat(created.errors()).isEmpty();
        return new TokenHolder(up, created.output().strip());
    }

    Terminal.Result moor(String... arguments) {
        return new Terminal(up.home(), Map.of("MOOR_TOKEN", token)).run(InstantSource.system(), arguments);
    }

    /** Sends {@code METHOD PATH [BODY]} and returns {@code STATUS BODY}. */
    String send(String line) throws Exception {
        return send(request(line));
    }

    String send(HttpRequest.Builder request) throws Exception {
        var response = HTTP.send(request.build(), BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    JsonNode json(String path) throws Exception {
        var response = send("GET " + path);
        assertThat(response).as(path).startsWith("200");
        return Json.read(response.substring(4));
    }

    HttpResponse<InputStream> stream(String line) throws Exception {
        return HTTP.send(request(line).build(), BodyHandlers.ofInputStream());
    }

    HttpRequest.Builder request(String line) {
        var parts = line.split(" ", 3);
        return HttpRequest.newBuilder(
                        URI.create(Terminal.at(up).master().address().url() + parts[1]))
                .headers(
                        "authorization",
                        "Bearer " + token,
                        "content-type",
                        "application/json",
                        "accept",
                        "application/json")
                .method(parts[0], BodyPublishers.ofString(parts.length == 3 ? parts[2].replace('\'', '"') : ""));
    }

    /** Reads a stream up to the end of the first match. */
    static String readUntil(InputStream stream, String text) throws IOException {
        var read = new StringBuilder();
        while (read.indexOf(text, read.length() - text.length()) < 0) {
            int next = stream.read();
            if (next < 0) {
                throw new IOException("No '%s' in: %s".formatted(text, read));
            }
            read.append((char) next);
        }
        return read.toString();
    }

    /** Skips RecordIO records up to the first that contains the text. */
    static JsonNode nextRecord(InputStream stream, String text) throws IOException {
        while (true) {
            var json = new String(
                    stream.readNBytes(Integer.parseInt(readUntil(stream, "\n").strip())), StandardCharsets.UTF_8);
            if (json.contains(text)) {
                return Json.read(json);
            }
        }
    }
}
