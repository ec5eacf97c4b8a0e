package io.moorage.engine.discovery;

import io.moorage.api.FrameworkId;
import io.moorage.link.AddressEdit;
import io.moorage.link.PublishedService;
import io.moorage.link.ToAgent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A builder that divides services and their changes into messages. */
final class AddressMessages {
    /** The size of a message, unless it has a single larger service. */
    static final int MESSAGE_BYTES = 256 * 1024;

    private final boolean beginsLink;
    private final List<ToAgent.Addresses> messages = new ArrayList<>();
    private final List<PublishedService> changed = new ArrayList<>();
    private final List<AddressEdit> edited = new ArrayList<>();
    private final List<String> removed = new ArrayList<>();
    private int bytes;

    AddressMessages(boolean beginsLink) {
        this.beginsLink = beginsLink;
    }

    void change(PublishedService published) {
        reserve(AddressTable.ENTRY_BYTES + published.service().sizeBytes());
        changed.add(published);
    }

    void edit(AddressEdit edit) {
        reserve(edit.sizeBytes());
        edited.add(edit);
    }

    void remove(String name) {
        reserve(4 + name.length());
        removed.add(name);
    }

    /** Returns the messages, the last of which has {@code awaited}. */
    List<ToAgent.Addresses> finish(Optional<List<FrameworkId>> awaited) {
        if (bytes > 0 || awaited.isPresent()) {
            cut(awaited);
        }
        return messages;
    }

    private void reserve(int size) {
        if (bytes > 0 && bytes + size > MESSAGE_BYTES) {
            cut(Optional.empty());
        }
        bytes += size;
    }

    private void cut(Optional<List<FrameworkId>> awaited) {
        messages.add(new ToAgent.Addresses(beginsLink && messages.isEmpty(), changed, edited, removed, awaited));
        changed.clear();
        edited.clear();
        removed.clear();
        bytes = 0;
    }
}
