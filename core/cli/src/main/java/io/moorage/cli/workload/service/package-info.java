/** The client of the services framework. */
@NullMarked
package io.moorage.cli.workload.service;

import org.jspecify.annotations.NullMarked;
