/** The HTTP server. It authorizes, forwards and audits requests as their operations declare, and knows no feature. */
@NullMarked
package io.moorage.master.server;

import org.jspecify.annotations.NullMarked;
