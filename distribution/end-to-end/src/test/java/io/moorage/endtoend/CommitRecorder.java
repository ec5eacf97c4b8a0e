package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** A team's service that writes to a database through its URL, and to each member by itself, and records what they acknowledge. */
final class CommitRecorder {
    private final TestHost team;
    private final Path file;

    private record Commit(String way, String key, int timeline, long beganMillis, long endedMillis) {}

    CommitRecorder(MultiHostCluster cluster, TestHost host) throws IOException {
        team = cluster.team();
        file = cluster.shared().resolve("commits");
        Files.setPosixFilePermissions(cluster.shared(), PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.writeString(team.home().resolve("writer.yaml"), """
            moorage: 1
            kind: service
            id: shop/writer
            command: exec /usr/bin/python3 writer.py
            constraints: [[hostname, IS, %s]]
            env: {DATABASE_URL: {secret: postgres/shop/db/url}}
            secrets: {postgres/shop/db/url: restart}
            volumes: {out: {host: %s}}
            stopTimeout: 1s
            update: {warmup: 0s, healthyFor: 2s, keep: 100%%, surge: 100%%}
            files:
              writer.py:
                template: false
                text: |
                  import os, threading, time, uuid, psycopg2
                  out = os.open("out/commits", os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o644)
                  def session(way, options, state):
                      try:
                          db = psycopg2.connect(os.environ["DATABASE_URL"], **options)
                          db.autocommit = True
                          cursor = db.cursor()
                          while state["current"]:
                              key, began = uuid.uuid4().hex, time.time()
                              cursor.execute("insert into commits values (%%s) returning pg_walfile_name(pg_current_wal_lsn())", [key])
                              state["at"] = time.time()
                              timeline = int(cursor.fetchone()[0][:8], 16)
                              os.write(out, f"{way} {key} {timeline} {int(began * 1000)} {int(state['at'] * 1000)}\\n".encode())
                              time.sleep(0.05 if way == "url" else 0.2)
                      except psycopg2.Error as error:
                          if way == "url":
                              print(time.time(), repr(error), flush=True)
                          time.sleep(0.1 if way == "url" else 1)
                  def keep_writing(way, options):
                      while True:
                          # A session with a host that is gone hangs. It is left to finish, since its commit may still be acknowledged.
                          state = {"at": time.time() + 3, "current": True}
                          thread = threading.Thread(target=session, args=(way, options, state), daemon=True)
                          thread.start()
                          while thread.is_alive() and time.time() < state["at"] + 5:
                              thread.join(0.2)
                          state["current"] = False
                  for name in ["m0", "m1", "m2"]:
                      options = {"host": name + ".db.shop.moorage", "port": 5432, "target_session_attrs": "any"}
                      threading.Thread(target=keep_writing, args=(name, options), daemon=True).start()
                  keep_writing("url", {})
            """.formatted(host.name(), cluster.shared()));
        team.output("moor postgres psql db -- -c 'create table commits (key text primary key)'; moor run writer.yaml");
    }

    /** Waits for a commit through the URL that began after now, and returns the longest pause of those commits since the time. */
    Duration awaitCommit(Instant since) {
        long now = System.currentTimeMillis();
        var ends = Outages.AWAIT_LONG
                .until(
                        "a commit through the URL",
                        this::throughUrl,
                        all -> !all.isEmpty() && all.getLast().beganMillis() > now)
                .stream()
                .map(Commit::endedMillis)
                .toList();
        long longest = 0;
        for (int i = 1; i < ends.size(); i++) {
            longest = ends.get(i) < since.toEpochMilli() ? 0 : Math.max(longest, ends.get(i) - ends.get(i - 1));
        }
        return Duration.ofMillis(longest);
    }

    /** Fails if the database lacks an acknowledged commit, or a former primary has acknowledged one that began under its successor. */
    int verify() {
        var commits = read();
        var stored = team.output("moor postgres psql db -- -Atc 'table commits'")
                .lines()
                .collect(Collectors.toSet());
        assertThat(commits.stream().filter(commit -> !stored.contains(commit.key())))
                .as("acknowledged commits that are missing")
                .isEmpty();
        var firstEnds = commits.stream().collect(Collectors.toMap(Commit::timeline, Commit::endedMillis, Math::min));
        firstEnds.forEach((timeline, at) -> assertThat(
                        commits.stream().filter(commit -> commit.timeline() < timeline && commit.beganMillis() > at))
                .as("commits of an earlier primary beside timeline " + timeline)
                .isEmpty());
        return commits.size();
    }

    private List<Commit> throughUrl() {
        return read().stream()
                .filter(commit -> commit.way().equals("url"))
                .sorted(Comparator.comparingLong(Commit::endedMillis))
                .toList();
    }

    private List<Commit> read() {
        try {
            var text = Files.exists(file) ? Files.readString(file) : "";
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .map(words -> new Commit(
                            words[0],
                            words[1],
                            Integer.parseInt(words[2]),
                            Long.parseLong(words[3]),
                            Long.parseLong(words[4])))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
