/** The addresses of services, which frameworks publish for templates and service names. */
@NullMarked
package io.moorage.api.discovery;

import org.jspecify.annotations.NullMarked;
