package io.moorage.agent.runtime.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.discovery.ConnectionQueue;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.discovery.ServiceAddresses.Port;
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

    @Test
    void shouldShowTemplatesTheSameNameWhetherAServiceSleepsOrScales() {
        var book = new AddressBook();
        var instance = List.of(new Address("10.0.0.1", 31000));
        var queued = new Port("", List.of(80), instance).withQueue(new ConnectionQueue(60, 10));
        book.replace(List.of(new ServiceAddresses("/shop/model", SHOP, List.of(), List.of(queued))));
        assertThat(inTemplate(book)).as("on an agent without names").isEqualTo(instance);

        book.enableNames();
        var awake = inTemplate(book);
        book.replace(List.of(
                new ServiceAddresses("/shop/model", SHOP, List.of(), List.of(queued.withAddresses(List.of())))));

        assertThat(inTemplate(book)).isEqualTo(awake).containsExactly(new Address("model.shop.moorage", 80));
        assertThat(book.findForTemplate("/shop/model", new Role("billing"))).isEmpty();
    }

    private static List<Address> inTemplate(AddressBook book) {
        return book.findForTemplate("/shop/model", SHOP)
                .orElseThrow()
                .ports()
                .getFirst()
                .addresses();
    }
}
