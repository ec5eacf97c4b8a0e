package io.moorage.repositories;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.json.JsonText;
import java.util.ArrayList;
import java.util.List;

/** The definitions of the tasks that have the repository's credentials. They run git and curl, and never the repository's code. */
final class GitTasks {
    /** The file that a checkout leaves in its sandbox. */
    static final String ARCHIVE = "source.tar";

    /** Users' text reaches it only as arguments. Secrets pass only through pipes, because readers of the sandbox must not find them. */
    static final String SCRIPT = """
            set -eu
            cd "$MESOS_SANDBOX"
            export HOME="$PWD" LC_ALL=C GIT_TERMINAL_PROMPT=0 GIT_LITERAL_PATHSPECS=1 GIT_LFS_SKIP_SMUDGE=1
            unset XDG_CONFIG_HOME
            umask 077
            need() { command -v "$1" >/dev/null || { echo "The agent has no $1. Install it, or set 'constraints'." >&2; exit 1; }; }
            secret() { tr -d '\\r\\n' <"$1"; }

            # Prints the HTTP status, and then the body.
            request() {
              need curl
              [ ! -f ca.pem ] || set -- --cacert ca.pem "$@"
              : >response
              printf 'Authorization: Bearer %s\\n' "$(secret token)" | curl -q -sS -g --max-time 30 -H @- -H 'Accept: application/json' \\
                -H 'Content-Type: application/json' -o response -w '%{http_code}\\n' "$@"
              head -c 600000 response
              rm response
            }

            checkout() {
              url=$1 commit=$2 ref=$3 filter= format=
              shift 3
              [ ${#commit} = 40 ] || format=--object-format=sha256
              git init -q $format source
              cd source
              git remote add origin "$url"
              if [ $# -gt 0 ]; then
                filter=--filter=blob:none
                git sparse-checkout init --cone
                git sparse-checkout set -- "$@"
              fi
              # Some servers give out neither single commits nor parts of the history.
              git fetch -q --no-tags --depth 1 $filter origin "$commit" || git fetch -q --no-tags $filter origin "$ref"
              git checkout -q --detach "$commit"
              git submodule update -q --init --recursive --depth 1 -- "$@" || git submodule update -q --init --recursive -- "$@"
              if [ -n "$(GIT_LITERAL_PATHSPECS=0 git ls-files ':(attr:filter=lfs)')" ]; then
                need git-lfs
                git lfs install --local >&2
                git lfs pull >&2
              fi
              git log -1 --format='%<(200,trunc)%s%n%<(100,trunc)%an'
              tar -cf ../source.tar --exclude=.git .
              cd ..
              rm -rf source
            }

            verb=$1
            shift
            case $verb in
              branches) need git; shift; exec git ls-remote --heads -- "$@" ;;
              checkout) need git; checkout "$@" ;;
              get) request --url "$2" ;;
              delete) request -X DELETE --url "$1" ;;
              status)
                # A new leader repeats the last command.
                if [ -f sent ] && [ "$(cat sent)" = "$*" ]; then echo 200; exit; fi
                request --url "$2" --data-raw "$3" >result
                if grep -q '^20[01]$' result; then printf %s "$*" >sent; fi
                cat result ;;
              hook)
                { printf %s "$2"; secret webhook | sed 's/[\\\\"]/\\\\&/g' | tr -d '\\n'; printf %s "$3"; } |
                  request --url "$1" --data-binary @/dev/fd/3 3<&0 ;;
              credential) [ "$2" != get ] || printf 'username=%s\\npassword=%s\\n' "$1" "$(secret token)" ;;
              ssh)
                need ssh
                [ ! -f known-hosts ] || set -- -o UserKnownHostsFile=known-hosts "$@"
                set -- ssh -o BatchMode=yes -o StrictHostKeyChecking=yes -o ConnectTimeout=20 "$@"
                [ ! -f ssh-key ] || set -- ssh-agent sh git.sh with-key "$@"
                exec "$@" ;;
              with-key) { tr -d '\\r' <ssh-key; echo; } | SSH_ASKPASS_REQUIRE=never ssh-add -q - >&2; exec "$@" ;;
            esac
            """;

    private GitTasks() {}

    static String webhookSecret(String id) {
        return "webhook/" + RepositoryOperator.KIND + "/" + id;
    }

    static List<String> command(String verb, List<String> arguments) {
        var command = new ArrayList<>(List.of("sh", "git.sh", verb));
        command.addAll(arguments);
        return command;
    }

    /** Returns the service in which the operator runs its short commands. */
    static ObjectNode client(Repository repository, String id) {
        var service = task(repository).put("cpus", 0.01).put("mem", "64MiB");
        service.putArray("command").add("sleep").add(Integer.toString(Integer.MAX_VALUE));
        var files = service.withObjectProperty("files");
        files.putObject("webhook").put("secret", webhookSecret(id)).put("generate", true);
        // A new value rewrites its file.
        files.findValuesAsText("secret").stream()
                .filter(name -> !name.contains("@"))
                .forEach(name -> service.withObjectProperty("secrets").put(name, "nothing"));
        return service;
    }

    /** Returns the job that writes a commit's files to the {@link #ARCHIVE}, and prints its subject and author. */
    static ObjectNode checkout(Repository repository, Target target) {
        var job = task(repository)
                .put("kind", "job")
                .put("cpus", 0.1)
                .put("mem", "512MiB")
                .put("timeout", "15m");
        job.putObject("retries").put("count", 2).put("lost", true).put("timedOut", false);
        var arguments = new ArrayList<>(
                List.of(repository.url(), target.commit(), target.source().ref()));
        arguments.addAll(repository.sparseDirectories());
        command("checkout", arguments).forEach(job.putArray("command")::add);
        return job;
    }

    private static ObjectNode task(Repository repository) {
        var task = JsonText.object();
        var files = task.putObject("files");
        addText(files, "git.sh", SCRIPT);
        addText(files, ".gitconfig", configuration(repository));
        repository.knownHosts().ifPresent(keys -> addText(files, "known-hosts", keys));
        repository.token().ifPresent(token -> files.putObject("token").put("secret", token.secret()));
        repository.sshKey().ifPresent(key -> files.putObject("ssh-key").put("secret", key.secret()));
        repository.ca().ifPresent(ca -> files.putObject("ca.pem").put("secret", ca.secret()));
        repository
                .constraints()
                .forEach(rule ->
                        rule.forEach(task.withArrayProperty("constraints").addArray()::add));
        return task;
    }

    private static void addText(ObjectNode files, String path, String text) {
        files.putObject(path).put("text", text).put("template", false);
    }

    /** Only the repository's own server gets the token, whatever a submodule or a redirect names. */
    static String configuration(Repository repository) {
        var remote = repository.remote();
        var text = new StringBuilder("""
                [safe]
                directory = *
                [core]
                sshCommand = sh ~/git.sh ssh
                [ssh]
                variant = ssh
                [credential]
                helper =
                [http]
                lowSpeedLimit = 1
                lowSpeedTime = 45
                """);
        repository.ca().ifPresent(any -> text.append("sslCAInfo = ~/ca.pem\n"));
        if (repository.token().isPresent() && !remote.origin().isEmpty()) {
            text.append("[credential \"%s\"]\nhelper = !sh ~/git.sh credential %s\n"
                    .formatted(remote.origin(), remote.user().isEmpty() ? "oauth2" : remote.user()));
            if (repository.sshKey().isEmpty() && repository.url().startsWith("http")) {
                text.append("[url \"%1$s/\"]\ninsteadOf = git@%2$s:\ninsteadOf = ssh://git@%2$s/\n"
                        .formatted(remote.origin(), remote.host()));
            }
        }
        return text.toString();
    }
}
