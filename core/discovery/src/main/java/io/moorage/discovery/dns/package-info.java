/** A DNS server for the names that Mesos-DNS defines. */
@NullMarked
package io.moorage.discovery.dns;

import org.jspecify.annotations.NullMarked;
