package io.moorage.cli.tasks;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.Sandbox;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Runs {@code moor logs -f}: polls the logs of a workload's tasks, and of those that replace them, until no more can come. */
final class LogFollower {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final int POLLS_PER_REFRESH = 4;
    private static final int FAILED_READS_BEFORE_WARNING = 20;
    /** After a failover, a task's end can be known before its agent has reconnected. */
    private static final Duration LAST_READ_WITHIN = Duration.ofSeconds(30);
    /** An agent that hangs may take only a part of the time, so that the other tasks' output still shows. */
    private static final int PAUSE_PER_FAILED_READ = 4;

    private final Verb verb;
    private final TaskWatch watch;
    private final LogPrinter printer;
    private final Outage outage;
    private final List<Followed> tasks = new ArrayList<>();
    private Optional<FailedException> unread = Optional.empty();
    private Optional<String> over = Optional.empty();
    private boolean readAny;

    LogFollower(Verb verb, MasterClient master, TaskWatch watch, LogPrinter printer) {
        this.verb = verb;
        this.watch = watch;
        this.printer = printer;
        outage = new Outage(master, Outage.FOLLOW_MAX, line -> note(line.strip()));
    }

    /** Adds a task. {@code open} finds where its logs start, and is repeated until the task's files can be read. */
    void add(Sandbox sandbox, Function<Sandbox, List<LogTail>> open) {
        watch.add(sandbox);
        tasks.add(new Followed(watch.located(sandbox), open));
    }

    /** Follows the tasks that were added. {@code open} returns the logs of a later task. */
    void follow(Function<Sandbox, List<LogTail>> open) throws InterruptedException {
        for (int polls = 0; !verb.invocation().out().checkError(); polls++) {
            boolean refresh = polls % POLLS_PER_REFRESH == 0;
            var added = refresh ? outage.bridge(this::refresh) : List.<Sandbox>of();
            tasks.removeIf(Followed::poll);
            printer.following(tasks.size() + added.size());
            for (var sandbox : added) {
                note("Following task %s.".formatted(sandbox.name()));
                var task = new Followed(sandbox, open);
                if (!task.poll()) {
                    tasks.add(task);
                }
            }
            if (tasks.isEmpty() && (refresh || !watch.findsTasks()) && isDone()) {
                break;
            }
            Thread.sleep(POLL_INTERVAL);
        }
        printer.endLine();
        if (!readAny && unread.isPresent()) {
            throw unread.get();
        }
    }

    private List<Sandbox> refresh() {
        watch.refresh();
        for (var task : tasks) {
            task.ending = task.ending.or(() -> watch.ending(task.sandbox));
        }
        return watch.newTasks();
    }

    /** The workload must be over at two refreshes, because the history may record its last task after the first. */
    private boolean isDone() {
        if (!watch.findsTasks()) {
            return true;
        }
        var before = over;
        over = outage.bridge(watch::whyOver);
        over.filter(any -> before.isPresent()).ifPresent(this::note);
        return over.isPresent() && before.isPresent();
    }

    private void note(String line) {
        printer.beforeNote();
        verb.note("moor: " + line);
    }

    private final class Followed {
        private final Sandbox sandbox;
        private final Function<Sandbox, List<LogTail>> open;
        private List<LogTail> logs = List.of();
        private Optional<String> ending = Optional.empty();
        private int failedReads;
        private long nextReadAt = System.nanoTime();
        private long liveAt = System.nanoTime();

        Followed(Sandbox sandbox, Function<Sandbox, List<LogTail>> open) {
            this.sandbox = sandbox;
            this.open = open;
        }

        /** Prints the new output, and returns whether that was the last. */
        boolean poll() {
            long start = System.nanoTime();
            liveAt = ending.isEmpty() ? start : liveAt;
            if (start - nextReadAt < 0) {
                return false;
            }
            try {
                logs = logs.isEmpty() ? open.apply(sandbox) : logs;
                logs.forEach(LogTail::read);
                readAny = true;
                failedReads = 0;
            } catch (FailedException failed) {
                if (failed.denied()) {
                    throw failed;
                }
                long now = System.nanoTime();
                nextReadAt = now + PAUSE_PER_FAILED_READ * (now - start);
                if (waitsAfter(failed, Duration.ofNanos(now - start))) {
                    return false;
                }
                unread = Optional.of(failed);
                note("Cannot read the last output of task %s: %s".formatted(sandbox.name(), failed.why()));
            }
            if (ending.isEmpty()) {
                if (logs.size() == 1 && printer.showsPartialLines()) {
                    logs.getFirst().flush();
                }
                return false;
            }
            logs.forEach(LogTail::finish);
            note(ending.get());
            return true;
        }

        private boolean waitsAfter(FailedException failed, Duration took) {
            int before = failedReads;
            failedReads += 1 + (int) took.dividedBy(POLL_INTERVAL);
            if (before < FAILED_READS_BEFORE_WARNING && failedReads >= FAILED_READS_BEFORE_WARNING) {
                note("Waiting for the output of task %s: %s".formatted(sandbox.name(), failed.why()));
            }
            return ending.isEmpty()
                    || (failed.exitCode() == ExitCode.UNREACHABLE
                            && System.nanoTime() - liveAt < LAST_READ_WITHIN.toNanos());
        }
    }
}
