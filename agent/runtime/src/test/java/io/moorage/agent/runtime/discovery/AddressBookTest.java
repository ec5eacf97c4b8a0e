package io.moorage.agent.runtime.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AddressBookTest {
    private static final Role SHOP = new Role("shop");

    private static ServiceAddresses service(String name, Role... visibleTo) {
        return new ServiceAddresses(name, SHOP, List.of(visibleTo), List.of());
    }

    @Test
    void shouldReportOnlyRealChangesFromTheFirstListOn() {
        var book = new AddressBook();
        var heard = new ArrayList<Set<String>>();
        book.listen(heard::add);
        book.change(List.of(service("/early")), List.of());
        assertThat(book.services()).isEmpty();

        book.replace(List.of());
        book.change(List.of(service("/db"), service("/web")), List.of("/unknown"));
        book.change(List.of(service("/db")), List.of());
        book.replace(List.of(service("/db"), service("/open", Role.DEFAULT)));

        assertThat(heard).containsExactly(Set.of(), Set.of("/db", "/web"), Set.of("/web", "/open"));
        assertThat(book.find("/db", SHOP)).isPresent();
        assertThat(book.find("/db", new Role("billing"))).isEmpty();
        assertThat(book.find("/open", new Role("billing"))).isPresent();
    }
}
