/** The lines about addresses, routes and scaling in the report of a service. */
@NullMarked
package io.moorage.service.report;

import org.jspecify.annotations.NullMarked;
