package io.moorage.agent.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A command whose environment has an effect only in the hands of its user. What runs before that is root and would heed variables such as
 * {@code LD_PRELOAD} or {@code SHELLOPTS}, by which a task could have it do anything; so each travels as the value of a variable of ours, and a
 * shell that has the user's rights already sets them.
 *
 * @param environment to start it with
 */
public record HandedOver(List<String> argv, SortedMap<String, String> environment) {
    public static final String CARRIER = "MOORAGE_HANDED_OVER_";
    /** Variables that a shell does not let anybody set. */
    private static final Set<String> KEPT =
            Set.of("UID", "EUID", "PPID", "SHELLOPTS", "BASHOPTS", "BASH_VERSINFO", "_");

    private static final Pattern SHELL_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    /** Variables that shells set by themselves. */
    private static final List<String> OF_SHELLS = List.of("PWD", "OLDPWD", "SHLVL");

    /** Wraps a command. {@code opening} is a line that the shell runs first, or empty. */
    public static HandedOver of(String opening, List<String> argv, Map<String, String> environment) {
        var carried = new TreeMap<String, String>();
        var script = new StringBuilder(opening);
        var others = new ArrayList<String>();
        new TreeMap<>(environment).forEach((name, value) -> {
            var carrier = CARRIER + carried.size();
            carried.put(carrier, name + "=" + value);
            if (SHELL_NAME.matcher(name).matches() && !KEPT.contains(name)) {
                script.append("export \"$%1$s\"; unset %1$s\n".formatted(carrier));
            } else {
                others.add(carrier);
            }
        });
        OF_SHELLS.stream()
                .filter(name -> !environment.containsKey(name))
                .forEach(name -> script.append("unset %s\n".formatted(name)));
        var all = new ArrayList<>(List.of("/bin/sh", "-c", script + "exec \"$@\"\n", "hand-over"));
        if (!others.isEmpty()) {
            // env reads the carriers itself, because every user can see a process's arguments.
            var words = "-u " + String.join(" -u ", others) + " -- ${" + String.join("} ${", others) + "}";
            all.addAll(List.of("/usr/bin/env", "-S", words));
        }
        all.addAll(argv);
        return new HandedOver(all, carried);
    }
}
