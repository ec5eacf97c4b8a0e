/** Apps and pods: their routes, formats and deployments. */
@NullMarked
package io.moorage.cli.workload.service;

import org.jspecify.annotations.NullMarked;
