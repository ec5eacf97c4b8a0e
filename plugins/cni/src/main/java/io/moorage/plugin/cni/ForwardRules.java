package io.moorage.plugin.cni;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The iptables rules that let a task's traffic through a FORWARD chain whose policy is DROP, as Docker sets it. They
 * admit only what the network's configuration asks for, and are appended, so that the host's own rules come first.
 *
 * @param owner the comment that marks the rules
 */
record ForwardRules(String owner, Attachment attachment) {
    private static final System.Logger LOG = System.getLogger(ForwardRules.class.getName());

    /** A failure does not fail the task, because a host without iptables has no such chain. */
    void add() {
        try {
            for (var rule : rules()) {
                run("-A", rule);
            }
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot allow forwarding for network '%s': %s Install iptables, or set forward-rules=false."
                            .formatted(attachment.network(), e.getMessage()));
        }
    }

    void delete() {
        for (var rule : rules()) {
            try {
                run("-D", rule);
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "The rule was never added, or a reboot removed it.", e);
            }
        }
    }

    /** Each rule starts with its direction and address. */
    private List<List<String>> rules() {
        boolean outbound = attachment.plugins().stream()
                .anyMatch(plugin -> plugin.path("ipMasq").asBoolean());
        boolean published = attachment.plugins().stream()
                .map(plugin -> plugin.at("/runtimeConfig/portMappings"))
                .anyMatch(mappings -> !mappings.isEmpty());
        var rules = new ArrayList<List<String>>();
        for (var address : attachment.addresses()) {
            if (outbound) {
                rules.add(List.of("-s", address));
            } else if (published) {
                rules.add(inState("-s", address, "DNAT"));
            }
            if (outbound || published) {
                rules.add(inState("-d", address, published ? "RELATED,ESTABLISHED,DNAT" : "RELATED,ESTABLISHED"));
            }
        }
        return rules;
    }

    private static List<String> inState(String direction, String address, String states) {
        return List.of(direction, address, "-m", "conntrack", "--ctstate", states);
    }

    private void run(String action, List<String> rule) throws IOException {
        var command =
                new ArrayList<>(List.of(rule.get(1).contains(":") ? "ip6tables" : "iptables", "-w", action, "FORWARD"));
        command.addAll(rule);
        command.addAll(List.of("-m", "comment", "--comment", owner, "-j", "ACCEPT"));
        Programs.run(command);
    }
}
