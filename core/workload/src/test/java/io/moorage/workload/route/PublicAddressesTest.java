package io.moorage.workload.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import org.junit.jupiter.api.Test;

class PublicAddressesTest {
    private final ObjectNode service = json("""
            {'moorage':1,'kind':'service','id':'web','containers':{
              'app':{'command':'a','port':8080,'publish':true,'routes':'Shop.example.org/API/','env':{'publish':'1'},
                'ports':{'plain':81,'any':{'port':82,'publish':'auto'},
                  'dns':{'port':53,'protocol':'udp','publish':5353,'proxy':{'allow':'10.0.0.0/8'}}}},
              'admin':{'command':'b','port':9000,'proxy':{'groups':['inner']},
                'routes':[{'match':'admin.example.org/a','strip':'/a'}]}}}""");

    @Test
    void shouldFindTheSameClaimsInTheShortAndTheCompleteForm() {
        assertThat(PublicAddresses.claims(service))
                .containsExactly(
                        "port 5353/udp",
                        "port 8080",
                        "route admin.example.org/a in group inner",
                        "route shop.example.org/API")
                .isEqualTo(PublicAddresses.claims(
                        BundledFields.service().read(service).json()));
    }

    @Test
    void shouldMoveEveryRouteAndPublishNoPort() {
        var before = service.deepCopy();

        var moved = PublicAddresses.relocated(service, "staging."::concat);

        assertThat(PublicAddresses.claims(moved))
                .containsExactly(
                        "route staging.admin.example.org/a in group inner", "route staging.shop.example.org/API");
        assertThat(moved.at("/containers/app/ports/dns")).isEqualTo(json("{'port':53,'protocol':'udp'}"));
        assertThat(moved.at("/containers/admin/routes/0/strip").asText()).isEqualTo("/a");
        assertThat(moved.at("/containers/app/env/publish").asText()).isEqualTo("1");
        assertThat(service).isEqualTo(before);
    }

    @Test
    void shouldLeaveInvalidValuesToTheKind() {
        var invalid = json("{'routes':[7,{'strip':'/a'}],'ports':'x','containers':[1]}");

        assertThat(PublicAddresses.claims(invalid)).isEmpty();
        assertThat(PublicAddresses.relocated(invalid, "staging."::concat)).isEqualTo(invalid);
    }

    private static ObjectNode json(String text) {
        return (ObjectNode) ((Parsed.Document) JsonText.parse(text.replace('\'', '"'))).node();
    }
}
