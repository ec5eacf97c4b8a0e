package io.moorage.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import org.apache.mesos.MesosSchedulerDriver;
import org.apache.mesos.Protos.Filters;
import org.junit.jupiter.api.Test;

class InverseOffersTest extends DriverFixture {
    private static final String EVENT = "type: INVERSE_OFFERS inverse_offers {inverse_offers {id {value: 'o'}"
            + " framework_id {value: 'f'} agent_id {value: 'a'} unavailability {start {nanoseconds: 1}}}}";

    @Test
    void shouldLetASchedulerThatOptsInAnswer() throws Exception {
        InverseOfferScheduler optedIn = (InverseOfferScheduler) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {InverseOfferScheduler.class},
                Proxy.getInvocationHandler(scheduler));
        InverseOfferDriver answering = new MesosSchedulerDriver(optedIn, FRAMEWORK, master.address());
        driver = answering;
        register();

        master.send(EVENT);
        assertThat(callbacks.take())
                .startsWith("inverseOffers[[id { value: o }")
                .contains("slave_id { value: a }");
        answering.acceptInverseOffer(OFFER, Filters.getDefaultInstance());
        answering.declineInverseOffer(
                OFFER, Filters.newBuilder().setRefuseSeconds(7).build());

        master.expect("type: ACCEPT_INVERSE_OFFERS accept_inverse_offers {inverse_offer_ids {value: 'o'} filters {}}");
        master.expect(
                "type: DECLINE_INVERSE_OFFERS decline_inverse_offers {inverse_offer_ids {value: 'o'} filters {refuse_seconds: 7}}");
    }

    @Test
    void shouldSkipThemForOtherSchedulers() throws Exception {
        register();

        master.send(EVENT);
        master.offer();

        assertThat(callbacks.take()).startsWith("resourceOffers");
        expectNoCall();
    }
}
