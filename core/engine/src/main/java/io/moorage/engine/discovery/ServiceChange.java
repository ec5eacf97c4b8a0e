package io.moorage.engine.discovery;

import io.moorage.link.AddressEdit;
import io.moorage.link.PublishedService;
import java.util.Optional;

/** The change of one service, as a message carries it. */
record ServiceChange(String name, Optional<PublishedService> after, Optional<AddressEdit> edit) {
    /** Returns the change, if there is one. Samples are sent whole, because an agent may have skipped the earlier one. */
    static Optional<ServiceChange> between(
            String name, Optional<PublishedService> before, Optional<PublishedService> after) {
        if (before.equals(after)) {
            return Optional.empty();
        }
        var edit = after.filter(next -> !next.partial())
                .flatMap(next -> before.filter(
                                known -> !known.partial() && known.publisher().equals(next.publisher()))
                        .flatMap(known -> AddressEdit.between(known.service(), next.service())));
        return Optional.of(new ServiceChange(name, after, edit));
    }

    void addTo(AddressMessages messages) {
        edit.ifPresentOrElse(
                messages::edit, () -> after.ifPresentOrElse(messages::change, () -> messages.remove(name)));
    }
}
