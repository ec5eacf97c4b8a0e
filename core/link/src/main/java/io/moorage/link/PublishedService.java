package io.moorage.link;

import io.moorage.api.FrameworkId;
import io.moorage.api.discovery.ServiceAddresses;

/** A service with the framework that published it. */
public record PublishedService(FrameworkId publisher, ServiceAddresses service) {}
