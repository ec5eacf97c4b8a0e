package io.moorage.batch.slot;

import io.moorage.api.Blob;
import io.moorage.api.TaskMailbox;
import io.moorage.api.containerizer.SigtermScope;
import io.moorage.batch.model.JobDefinition;
import java.util.function.IntUnaryOperator;

/**
 * The shell program of a slot, and the inboxes that it reads. It needs only sh, mkdir and sleep, so it runs in most images.
 *
 * <p>An inbox has one numbered line for each index without a committed result, and the slot skips the numbers that it has
 * run. It appends {@code start INDEX}, {@code exit INDEX CODE} and {@code late INDEX} to its outbox, and once
 * {@link Slot#RESULT_LINE}. It checks for a closed inbox after each result and before the next start.
 */
public final class SlotScript {
    /** The directory in the sandbox with the logs and result files of the indexes. */
    public static final String DIRECTORY = ".moorage-indexes";

    /** An inbox takes no further line beyond this size. */
    private static final int INBOX_CHARS = 128 * 1024;

    private static final String SETUP = """
            _moor_in=$MESOS_SANDBOX/%s _moor_out=$MESOS_SANDBOX/%s _moor_dir=$MESOS_SANDBOX/%s _moor_done=0
            _moor_tool() { PATH=$PATH:/usr/bin:/bin "$@"; }
            _moor_tool mkdir -p "$_moor_dir" && exec 9>>"$_moor_out" || exit
            """.formatted(TaskMailbox.INBOX, TaskMailbox.OUTBOX, DIRECTORY);

    /** Finds a program that gives each index its own process group. A shell's job control would need a terminal. */
    private static final String OWN_GROUPS = """
            for _moor_group in /usr/bin/setsid setsid '/bin/busybox setsid' ''; do
              $_moor_group /bin/sh -c : 2>/dev/null && break
            done
            """;

    /** Lets each index record its process group, which the time limit must reach. */
    private static final String RECORD_GROUP = """
            _moor_first='echo $$ >"$MESOS_SANDBOX/%s.pid"; '
            """.formatted(TaskMailbox.INBOX);

    /**
     * Follows the outbox, and stops further starts before it reports an index as late. The scheduler then kills the slot.
     * SIGKILL is for when no master can be reached.
     */
    private static final String TIME_LIMIT = """
            _moor_read() { while read -r _moor_line; do _moor_last=$_moor_line _moor_age=0; done; }
            (while _moor_tool sleep 1 || [ $? -gt 128 ]; do
              _moor_age=$((${_moor_age:-0} + 1))
              _moor_read
              case $_moor_last in start*) [ $_moor_age -ge %d ] || continue ;; *) continue ;; esac
              true >"$_moor_in.late"
              _moor_read
              [ $_moor_age = 0 ] && continue
              echo "late ${_moor_last#* }" >&9
              _moor_tool sleep 5
              [ -z "$_moor_group" ] || { read -r _moor_pid <"$_moor_in.pid" && kill -9 "-$_moor_pid"; }
              kill -9 0
            done <"$_moor_out") &
            """;

    /**
     * Passes the agent's signals on to the running index, if the agent sends them only to the slot's session. It reads
     * {@code $!}, because a trap can run between the start of an index and the next command, or before the index has its group.
     */
    private static final String FORWARD_SIGNALS = """
            _moor_finished=$!
            _moor_forward() {
              [ "$!" != "$_moor_finished" ] || exit 143
              _moor_stopped=yes
              kill "-$1" "-$!" 2>/dev/null || [ -z "$_moor_group" ] || kill "-$1" $! 2>/dev/null
            }
            trap '_moor_forward 15' TERM
            trap '_moor_forward USR2' USR2
            """;

    private static final String AWAIT = "\n  _moor_code=$?";

    /** A shell runs no trap while it waits for a command in the foreground. */
    private static final String AWAIT_IN_BACKGROUND = """
             &
              while wait $!; _moor_code=$?; kill -0 $! 2>/dev/null; do :; done
              _moor_finished=$!
              [ -z "$_moor_stopped" ] || exit 143\
            """;

    /**
     * The slot exits with the code of an index that got SIGKILL or SIGTERM, or that failed after an OOM kill on the host. Only
     * the agent knows whether the cause was the memory limit or a drain.
     *
     * <p>The loop tests the inbox's existence before its size. In the other order, an inbox that arrives between the two tests
     * would look closed.
     */
    @SuppressWarnings("InlineFormatString") // It is a script of its own.
    private static final String LOOP = """
            _moor_no_oom() {
              _moor_before=$_moor_ooms
              while IFS=' ' read -r _moor_name _moor_ooms && [ "$_moor_name" != oom_kill ]; do :; done 2>/dev/null </proc/vmstat
              [ "$_moor_ooms" = "$_moor_before" ]
            }
            _moor_no_oom
            _moor_run() {
              [ "$1" -gt $_moor_done ] || return 0
              [ -s "$_moor_in" ] && [ ! -e "$_moor_in.late" ] || exit 0
              _moor_done=$1 _moor_idle=
              echo "start $2" >&9 || exit
              [ ! -e "$_moor_dir/$2.result" ] || true >"$_moor_dir/$2.result"
              MOORAGE_INDEX=$2 MOORAGE_TRY=$3 MOORAGE_RESULT=$_moor_dir/$2.result \\
                $_moor_group /bin/sh -c "$_moor_first$4$_moor_command" >>"$_moor_dir/$2.stdout" 2>>"$_moor_dir/$2.stderr" 9>&-%s
              [ -n "$_moor_results" ] || [ ! -e "$_moor_dir/$2.result" ] || { _moor_results=yes; echo '%s' >&9; }
              case $_moor_code in 0) ;; 137 | 143) false ;; *) _moor_no_oom ;; esac && [ -e "$_moor_out" ] || exit $_moor_code
              echo "exit $2 $_moor_code" >&9 || exit
            }
            while [ ! -e "$_moor_in" ] || [ -s "$_moor_in" ]; do
              _moor_idle=yes
              [ ! -e "$_moor_in" ] || . "$_moor_in"
              [ -z "$_moor_idle" ] || _moor_tool sleep 0.05 2>/dev/null || _moor_tool sleep 1 || exit
            done
            """;

    private SlotScript() {}

    /** Returns the program. Without setsid, the indexes share the slot's process group. */
    public static String program(JobDefinition job) {
        var limit = job.timeoutSeconds().map(TIME_LIMIT::formatted);
        var groups = OWN_GROUPS + (limit.isPresent() ? RECORD_GROUP : "");
        boolean forward = SigtermScope.SESSION.equals(job.spec().env().get(SigtermScope.VARIABLE));
        return SETUP
                + groups
                + limit.orElse("")
                + (forward ? FORWARD_SIGNALS : "")
                + LOOP.formatted(forward ? AWAIT_IN_BACKGROUND : AWAIT, Slot.RESULT_LINE);
    }

    /** Returns the path of an index's files, without {@code stdout}, {@code stderr} or {@code result} at its end. */
    public static String filePrefix(int index) {
        return DIRECTORY + "/" + index + ".";
    }

    /** Returns the inbox for a slot's queue. The function returns the attempts that an ordinal has used. */
    public static Blob inbox(JobDefinition.Work work, Slot slot, IntUnaryOperator tries) {
        if (slot.isClosed()) {
            return Blob.EMPTY;
        }
        boolean listed = work instanceof JobDefinition.Work.Listed;
        var text = new StringBuilder("_moor_command=" + quote(listed ? "" : work.command(0)) + "\n");
        int limit = text.length() + INBOX_CHARS;
        int number = slot.done();
        var range = work.range();
        for (var each = slot.queue().iterator(); each.hasNext() && text.length() < limit; ) {
            int ordinal = each.next();
            var own = new StringBuilder(listed ? work.command(ordinal) : "");
            work.parameters(ordinal).forEach((name, value) -> own.append("export " + name + "=" + quote(value) + "; "));
            text.append("_moor_run " + ++number + " " + range.index(ordinal) + " " + (tries.applyAsInt(ordinal) + 1))
                    .append(own.isEmpty() ? "" : " " + quote(own.toString()))
                    .append('\n');
        }
        return Blob.utf8(text.toString());
    }

    private static String quote(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
