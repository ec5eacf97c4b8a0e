/** The keys, loading and quarantine of records that the service, cron and batch frameworks encode themselves. */
@NullMarked
package io.moorage.framework.state;

import org.jspecify.annotations.NullMarked;
